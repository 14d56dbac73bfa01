import ContractReport
import MockCore

/// The lines about the test's requests, and about what the real server would have done with them.
extension FailureReport {
    /// Equal requests share the line of the last one. Refused ones are shown even if many others have followed.
    var lastRequests: [String] {
        if requests.isEmpty { return ["requests: none; a client reaches this world at \(facts.url)"] }
        var groups = newestFirst { _ in true }
        let countInOrder = groups.all.count
        // A worker's pulls and reports alternate, so in a long list only another write parts two equal requests.
        if groups.all.count > Self.longList { groups = newestFirst { $0.method != "GET" && !$0.isRefused } }
        let latest = groups.all.prefix(Self.longList)
        // Among the earlier ones, refusals that differ only in numbers, such as IDs, are of one kind.
        var refused = Groups<MaskedRequest>()
        for group in groups.all.dropFirst(Self.longList) where group.first.isRefused {
            refused.add(group.first, to: group.name.filter { !$0.isNumber }, count: group.count)
        }
        let earlier = refused.all.reversed().map {
            lines(of: $0.first, $0.count > 1 ? ", and \($0.count - 1) like it" : "")
        }
        let heading = groups.all.count > latest.count ? "requests, the last \(latest.count):" : "requests:"
        let note = groups.all.count < countInOrder ? ["  (repeated requests are counted at the last of them)"] : []
        return section("earlier requests that were refused:", earlier) + [heading] + note
            + latest.reversed().flatMap { lines(of: $0.first, $0.count > 1 ? ", \($0.count) times" : "") }
    }

    /// The last request, if it was refused and no quirk explains that.
    var lastRefusal: [String] {
        guard let last = requests.last, last.isRefused, !last.row.notes.quirks.contains(where: \.facts.isReported)
        else { return [] }
        return ["the last request failed:"] + lines(of: last, "")
    }

    /// Counts equal requests together, unless a different one that is a boundary lies between them.
    private func newestFirst(isBoundary: (MaskedRequest) -> Bool) -> Groups<MaskedRequest> {
        var groups = Groups<MaskedRequest>()
        var boundary = (key: "", number: 0)
        for request in requests.reversed() {
            let key = line(of: request) + request.errorText
            if isBoundary(request), key != boundary.key { boundary = (key, boundary.number + 1) }
            groups.add(request, to: "\(boundary.number)\(key)")
        }
        return groups
    }

    private func line(of request: MaskedRequest) -> String {
        let status = request.row.status
        return "  \(status == 0 ? "---" : "\(status)") \(title(request))\(suffix(forFaults: request.row.notes.fault))"
    }

    private func lines(of request: MaskedRequest, _ count: String) -> [String] {
        let isExplained = request.row.notes.fault == nil && request.row.status >= 400
        return [line(of: request) + count] + (isExplained ? explanation(of: request) : [])
    }

    /// The body of an error response, and advice on how to correct the request.
    private func explanation(of request: MaskedRequest) -> [String] {
        let row = request.row
        let advice = row.nearest.first.map { "did you mean \($0)?" } ?? request.hint ?? ""
        return details([Self.excerpt(of: row.responseBody, ExchangeMask(row.recorded)), advice])
    }

    var ignored: [String] {
        let items = requests.flatMap { request in
            request.ignored.map { ["  \(request.method) \(request.path): \($0.message)"] }
        }
        return section("ignored input:", items)
    }

    var differences: [String] {
        let differences = facts.differences.map { ["  \($0.name): \($0.sentence)"] + details([$0.instead]) }
        let violations = requests.flatMap { request in
            request.violations.map { violation in
                let place = violation.pointer.isEmpty ? violation.side : "\(violation.side) \(violation.pointer)"
                return ["  \(title(request)), \(place): \(violation.sentence)"]
            }
        }
        return section(
            "differences from the real server, and contract violations:", differences + violations,
            limit: max(Self.longList, differences.count))
    }

    /// A test that expects only its own rows finds the sample ones too.
    var sampleData: [String] {
        guard requests.contains(where: \.row.notes.listsSampleRow) else { return [] }
        return [
            "the world began with sample data, which a list has returned: project 123 and executor 456",
            #"  To begin without them, use the seed {"accounts": [{"id": 123}], "credentials": [{"apiKey": "api-key"}]}."#,
        ]
    }

    private func title(_ request: MaskedRequest) -> String {
        "\(request.method) \(HTTPRequest.apiPath(request.path))" + (request.query.isEmpty ? "" : "?\(request.query)")
    }
}

extension MaskedRequest {
    /// The status is 0 if the connection was closed without a response.
    var isRefused: Bool { row.status >= 400 || row.status == 0 }

    /// This only tells refusals apart. It is not masked.
    fileprivate var errorText: String { isRefused ? String(decoding: row.responseBody.prefix(300), as: UTF8.self) : "" }
}
