package import CivilTime
package import WireJSON

/// Finds the commitments, requests, reminders, deadlines and pending items in a conversation.
///
/// The function is pure, so the same arguments give the same result. It takes time linear in the length of the text.
///
/// Documented: server-behaviour 10.4 (`POST /ai/suggestions/analyze`).
///
/// - Parameters:
///   - body: the request as it was sent.
///   - now: the response's `analyzed_at`. The analysis itself uses the timestamps of the messages.
///   - requestNumber: determines `request_id`. Different numbers below 2^48 give different IDs.
/// - Returns: the `data` of the response, or what is wrong with the request.
package func analyze(_ body: JSON, now: Instant, requestNumber: UInt64) -> Result<JSON, AnalyzerProblem> {
    do {
        let request = try AnalyzerRequest(body)
        let analysis = ConversationAnalyzer.analyze(request)
        let id = analysisRequestID(requestNumber)
        return .success(AnalysisWriter(request).json(analysis, requestID: id, analyzedAt: now))
    } catch {
        return .failure(error)
    }
}

/// Returns `req_` and 12 hexadecimal digits that look random. Each step is a bijection on 48-bit numbers, so no two
/// requests share an ID.
func analysisRequestID(_ number: UInt64) -> String {
    let mask: UInt64 = (1 << 48) - 1
    var mixed = number & mask
    mixed = (mixed &+ 0x9E37_79B9_7F4B) & mask
    mixed ^= mixed >> 24
    mixed = (mixed &* 0xBF58_476D_1CE5) & mask
    mixed ^= mixed >> 23
    mixed = (mixed &* 0x94D0_49BB_1331) & mask
    mixed ^= mixed >> 25
    let hex = String(mixed, radix: 16)
    return "req_" + String(repeating: "0", count: 12 - hex.count) + hex
}

/// Pads a number to at least three digits: `001`.
func zeroPadded(_ number: Int) -> String {
    let digits = String(number)
    return String(repeating: "0", count: max(0, 3 - digits.count)) + digits
}
