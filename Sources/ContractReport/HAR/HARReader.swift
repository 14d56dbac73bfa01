import CivilTime
import HTTPSyntax
import Scheduler0MockUserInput
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// Reads the entries of a HAR file.
///
/// An entry must have a method, a URL and a status of the right types. Everything else is optional, because tools
/// differ in what they write.
struct HARReader {
    let fileName: String
    /// Entries whose URL is not chosen are left unread.
    let isChosen: (String) -> Bool

    /// Parses one entry at a time, so that memory use stays close to the size of the file.
    func read(_ file: InputFile, _ each: (HAREntry) -> Void) throws(HARError) {
        do { try file.withText { try read($0, each) } } catch let error as InputError {
            throw HARError(fileName: fileName, place: error.place, message: error.reason)
        } catch let error as HARError {
            let line = file.place(of: error.place).map { " (\($0))" } ?? ""
            throw HARError(fileName: fileName, place: error.place, message: error.message + line)
        } catch {
            throw HARError(fileName: fileName, place: "", message: "\(error)")
        }
    }

    private func read(_ text: InputText, _ each: (HAREntry) -> Void) throws {
        let (head, entries) = try split(text, split(text, text.whole, at: "log").part, at: "entries")
        let log = HARValue(head, "/log", fileName)
        guard head?.objectValue != nil else {
            throw log.fault("expected a HAR file: a JSON object whose field log is an object")
        }
        let version = log.member("version")
        if let text = version.json?.stringValue, !text.isEmpty, !text.hasPrefix("1.") {
            throw version.fault("version \(text) is not 1.1 or 1.2")
        }
        var index = 0
        let isList = try JSONSkimmer.elements(of: text.bytes, in: entries ?? 0..<0) { range in
            var entry = try self.entry(HARValue(text.value(in: range), "/log/entries/\(index)", fileName))
            entry.isFromMock = head?["creator"]?["name"] == "scheduler0-mock"
            each(entry)
            index += 1
        }
        if !isList { _ = try HARValue(entries.map { try text.value(in: $0) }, "/log/entries", fileName).array() }
    }

    /// Parses the value in `range` except for one field, whose position is returned.
    private func split(_ text: InputText, _ range: Range<Int>?, at key: String) throws -> (
        rest: JSON?, part: Range<Int>?
    ) {
        guard let range else { return (nil, nil) }
        guard let fields = try text.fields(in: range) else { return (try text.value(in: range), nil) }
        var rest = JSONObject()
        for field in fields where field.key != key { rest.append(field.key, try text.value(in: field.value)) }
        return (.object(rest), fields.first { $0.key == key }?.value)
    }

    private func entry(_ entry: HARValue) throws(HARError) -> HAREntry {
        let request = entry.member("request")
        let response = entry.member("response")
        let method = try request.member("method").string()
        let url = try request.member("url").string()
        guard isChosen(url) else {
            return HAREntry(pointer: entry.pointer, exchange: RecordedExchange(method: method, url: url, status: nil))
        }
        let parts = URLParts(url)
        if method == "CONNECT" {
            let exchange = RecordedExchange(method: method, url: url, status: nil)
            return HAREntry(pointer: entry.pointer, exchange: exchange, skipReason: "a proxy's tunnel")
        }
        if let scheme = Self.schemeBesideHTTP(parts) {
            let exchange = RecordedExchange(method: method, url: url, status: nil)
            return HAREntry(pointer: entry.pointer, exchange: exchange, skipReason: "no HTTP: \(scheme)")
        }
        guard parts.isHTTP, parts.host?.isEmpty == false else {
            throw request.member("url").fault("expected an absolute http or https URL, found \(url)")
        }
        let status = try response.member("status").integer()
        let requestHeaders = try headers(request, typedBy: "postData")
        let responseHeaders = try headers(response, typedBy: "content")
        let mayHaveBody = method != "HEAD" && status != 204 && status != 304
        let exchange = RecordedExchange(
            method: method, url: url, requestHeaders: requestHeaders, requestBody: try requestBody(request),
            status: status <= 0 ? nil : status, responseHeaders: responseHeaders,
            responseBody: try responseBody(response, mayHaveBody: mayHaveBody),
            durationMilliseconds: max(0, entry.member("time").json?.doubleValue ?? 0),
            startedAt: entry.member("startedDateTime").json?.stringValue.flatMap { Instant(rfc3339: $0) })
        let failure = Self.failure(of: response)
        let isHeadLost = try headers(response).isEmpty && failure != nil && exchange.status != nil
        return HAREntry(
            pointer: entry.pointer, exchange: exchange,
            skipReason: isHeadLost ? "the transfer did not finish" : Self.skipReason(exchange), failure: failure)
    }

    /// Returns the error that Playwright or Chrome records for a transfer that did not finish.
    private static func failure(of response: HARValue) -> String? {
        ["_failureText", "_error"].compactMap { response.json?[$0]?.stringValue }.first { !$0.isEmpty }
    }

    /// Returns the URL's scheme if it is not HTTP or HTTPS. Browsers also record URLs such as `data:` and `ws:`.
    private static func schemeBesideHTTP(_ url: URLParts) -> String? {
        guard let scheme = url.scheme?.lowercased(), !scheme.isEmpty, !url.isHTTP else { return nil }
        // `localhost:7070/jobs` has no scheme, although `localhost` is parsed as one.
        let isHost = url.path.first?.isNumber == true
        return !isHost && scheme.allSatisfy { $0.isLetter || $0 == "-" || $0 == "+" } ? scheme : nil
    }

    private static func skipReason(_ exchange: RecordedExchange) -> String? {
        guard exchange.status != nil else { return "no response was recorded" }
        // The API has no conditional requests, and a browser records the body that it had stored.
        if exchange.status == 304 { return "a cache confirmed its copy (304)" }
        if exchange.responseHeaders["Non-Authoritative-Reason"] != nil { return "a browser's own redirect" }
        // The mock sets this header on a response that an injected fault has changed.
        if exchange.responseHeaders["X-Mock-Fault"] != nil {
            return "the response was changed by an injected fault"
        }
        return exchange.isPreflight ? "a browser's CORS preflight" : nil
    }

    /// The headers, with the body's `mimeType` as Content-Type where the tool recorded no such header.
    private func headers(_ message: HARValue, typedBy body: String) throws(HARError) -> [RecordedExchange.Field] {
        let fields = try headers(message)
        guard let type = message.json?[body]?["mimeType"]?.stringValue, !type.isEmpty, !type.hasPrefix("x-unknown"),
            fields["Content-Type"] == nil
        else { return fields }
        return fields + [.init("Content-Type", type)]
    }

    private func headers(_ message: HARValue) throws(HARError) -> [RecordedExchange.Field] {
        let headers = message.member("headers")
        guard headers.json != nil else { return [] }
        var fields: [RecordedExchange.Field] = []
        for (index, json) in try headers.array().enumerated() {
            let header = HARValue(json, "\(headers.pointer)/\(index)", fileName)
            let name = try header.member("name").string()
            // HTTP/2 pseudo-headers, such as `:method`, replace the request line and are not real headers.
            if !name.hasPrefix(":") { fields.append(.init(name, try header.member("value").string())) }
        }
        return fields
    }

    // MARK: - Bodies

    private func requestBody(_ request: HARValue) throws(HARError) -> RecordedBody {
        let data = request.member("postData")
        let text = data.member("text")
        if text.json?.stringValue?.isEmpty == false {
            return Self.unlessCut(try body(text, encoding: data.member("encoding")))
        }
        if data.member("params").json?.arrayValue?.isEmpty == false {
            return .unread(reason: "recorded as form parameters, not as text")
        }
        return try hadBody(request, data) == true ? .unread(reason: "not in the file") : .none
    }

    private func responseBody(_ response: HARValue, mayHaveBody: Bool) throws(HARError) -> RecordedBody {
        if Self.failure(of: response) != nil { return .unread(reason: "the transfer did not finish") }
        let content = response.member("content")
        let text = content.member("text")
        if text.json?.stringValue?.isEmpty == false {
            return Self.unlessCut(try body(text, encoding: content.member("encoding")))
        }
        let isOmitted = try hadBody(response, content) ?? (text.json?.stringValue == nil)
        return mayHaveBody && isOmitted ? .unread(reason: "not in the file") : .none
    }

    /// Firefox keeps the first MiB of a body, and does not say so. It counts bytes or UTF-16 units, and a cut character
    /// becomes three bytes.
    private static func unlessCut(_ body: RecordedBody) -> RecordedBody {
        let limit = 1 << 20
        guard body.bytes.count >= limit else { return body }
        let isAtLimit =
            body.bytes.count <= limit + 2 || String(decoding: body.bytes, as: UTF8.self).utf16.count == limit
        return isAtLimit && (try? JSON.parse(body.bytes)) == nil ? .unread(reason: "cut at 1 MiB by the browser") : body
    }

    /// Whether a message without recorded text had a body on the wire; nil when the entry does not say.
    private func hadBody(_ message: HARValue, _ content: HARValue) throws(HARError) -> Bool? {
        let fields = try headers(message)
        if let length = fields["Content-Length"].flatMap({ Int($0) }) {
            return length > 0
        }
        if content.json?["_file"] != nil || fields["Transfer-Encoding"] != nil {
            return true
        }
        let size = max(content.json?["size"]?.intValue ?? -1, message.json?["bodySize"]?.intValue ?? -1)
        return size < 0 ? nil : size > 0
    }

    private func body(_ text: HARValue, encoding: HARValue) throws(HARError) -> RecordedBody {
        let value = try text.string()
        switch encoding.json?.stringValue ?? "" {
        case "", "utf-8", "utf8": return .whole(Array(value.utf8))
        case "base64":
            var lines = Data(value.utf8.filter { $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\r") })
            lines += repeatElement(UInt8(ascii: "="), count: (4 - lines.count % 4) % 4)
            guard let bytes = Data(base64Encoded: lines) else { throw text.fault("invalid base64") }
            return .whole(Array(bytes))
        case let other: return .unread(reason: "unsupported encoding \(other)")
        }
    }
}
