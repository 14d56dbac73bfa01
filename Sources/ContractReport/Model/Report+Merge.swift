import OpenAPIContract
package import WireJSON

extension Report {
    /// Why a JSON value cannot be merged into a report.
    package struct MergeError: Error, CustomStringConvertible {
        package let description: String
    }

    /// Adds the JSON report of another part of the same test run: a test, an xdist worker or a CI shard.
    package mutating func merge(_ json: JSON) throws(MergeError) {
        guard json["kind"]?.stringValue == Kind.tests.rawValue, let findings = json["findings"]?.arrayValue else {
            throw MergeError(description: "expected a JSON report written by exec or by the pytest plugin")
        }
        // The two APIs have operations of the same name. A part without requests fits any report.
        if json["api"]?.stringValue != api, try Self.count(json["counts"]?["exchanges"]) > 0 {
            func option(_ name: String?) -> String { name.map { "--api \($0)" } ?? "the default API" }
            let found = option(json["api"]?.stringValue)
            throw MergeError(description: "expected a run with \(option(api)), found one with \(found)")
        }
        minimumCoverage = try Self.higher(minimumCoverage, json["coverage"]?["minimum"])
        let operations = json["coverage"]?["operations"] ?? [:]
        operationGate.minimum = try Self.higher(operationGate.minimum, operations["minimum"])
        operationGate.skipped.formUnion(operations.strings("skipped"))
        exchangeCount += try Self.count(json["counts"]?["exchanges"])
        for (reason, count) in json["unchecked"]?.objectValue ?? [:] {
            let body = CheckedExchange.Body(rawValue: String(reason.prefix { $0 != ":" }))
            addUnchecked(reason, count: try Self.count(count), isBody: body != nil)
        }
        for finding in findings { add(try Self.finding(finding)) }
        for row in json["omitted"]?.arrayValue ?? [] {
            let (kind, severity) = try Self.kindAndSeverity(row)
            omit(
                kind, severity == .accepted ? severity : severities[kind] ?? severity,
                count: try Self.count(row["count"]))
        }
        for check in json["checks"]?.arrayValue ?? [] where check["outcome"] == "failed" {
            let reason = SecretMask.masked(text: check.string("name"))
            checks.append(Check(name: reason, scenario: check.string("story"), outcome: .failed))
        }
        if json["interrupted"]?.boolValue == true { isInterrupted = true }
        add(strictFailures: (json["strictFailures"]?.arrayValue ?? []).map(StrictFailure.init))
        notes += try unlistedHosts.merge(json["unlistedHosts"]).filter { !notes.contains($0) }
        sweepRows += (json["sweep"]?.arrayValue ?? []).map { SweepRow($0) }
        notes += json.strings("notes").filter { !notes.contains($0) }
        for row in json["coverage"]?["rows"]?.arrayValue ?? [] {
            guard let place = coverage.placeByID[row.string("operationId")] else {
                throw MergeError(description: "unknown operation \"\(row.string("operationId"))\"")
            }
            for (status, count) in row["statuses"]?.objectValue ?? [:] {
                guard let status = Int(status) else { throw MergeError(description: "\"\(status)\" is not a status") }
                coverage.rows[place].seen[status, default: 0] += try Self.count(count)
            }
            coverage.rows[place].parameters.record(row["parameters"]?.strings("seen") ?? [])
            coverage.rows[place].requestFields.record(row["requestFields"]?.strings("seen") ?? [])
        }
    }

    private static func higher(_ own: Double?, _ json: JSON?) throws(MergeError) -> Double? {
        guard let minimum = json?.doubleValue else { return own }
        guard (0...100).contains(minimum) else {
            throw MergeError(description: "expected a minimum coverage of 0 to 100, found \(minimum)")
        }
        return max(own ?? 0, minimum)
    }

    private static func count(_ json: JSON?) throws(MergeError) -> Int {
        guard let json else { return 0 }
        guard let number = json.intValue, (0...1 << 32).contains(number) else {
            throw MergeError(description: "expected a count, found \(PlainText.short(json.text, 40))")
        }
        return Int(number)
    }

    private static func kindAndSeverity(_ json: JSON) throws(MergeError) -> (Finding.Kind, Finding.Severity) {
        guard let kind = Finding.Kind(rawValue: json.string("kind")),
            let severity = Finding.Severity(rawValue: json.string("severity"))
        else { throw MergeError(description: "a finding has an unknown kind or severity") }
        return (kind, severity)
    }

    private static func finding(_ json: JSON) throws(MergeError) -> Finding {
        let (kind, severity) = try kindAndSeverity(json)
        var finding = Finding(
            kind, cause: json.string("cause"), message: json.string("sentence"), advice: json["advice"]?.stringValue,
            severity: severity, source: json["source"]?.stringValue, count: max(1, try count(json["count"])))
        finding.operationID = json["operationId"]?.stringValue
        finding.uncheckedAPI = json["uncheckedApi"]?.stringValue
        finding.isReproduced = json["reproduced"] == true
        finding.violations = (json["violations"]?.arrayValue ?? []).map(violation)
        finding.occurrences = (json["occurrences"]?.arrayValue ?? []).map { row in
            Finding.Occurrence(
                operationID: row["operationId"]?.stringValue, source: row["source"]?.stringValue,
                exchange: row["exchange"]?.stringValue, message: row.string("sentence"))
        }
        if let exchange = json["exchange"], let request = exchange["request"], let response = exchange["response"] {
            finding.exchange = RecordedExchange(
                method: exchange.string("method"), url: exchange.string("url"), requestHeaders: headers(request),
                requestBody: body(request), status: response["status"]?.intValue.map { Int($0) },
                responseHeaders: headers(response), responseBody: body(response))
        }
        return finding
    }

    private static func violation(_ json: JSON) -> Violation {
        let text = json.string("location")
        let name = String(text.split(separator: " ").last ?? "")
        let locations: [Violation.Location] = [
            .status, .responseBody, .requestBody, .responseHeader(name), .pathParameter(name), .queryParameter(name),
            .requestHeader(name), .cookie(name),
        ]
        return Violation(
            location: locations.first { $0.description == text } ?? .value, pointer: json.string("pointer"),
            keyword: json.string("keyword"), schemaPointer: json.string("schemaPointer"),
            expected: json.string("expected"), found: json.string("found"))
    }

    private static func headers(_ message: JSON) -> [RecordedExchange.Field] {
        (message["headers"]?.arrayValue ?? []).map { .init($0.string("name"), $0.string("value")) }
    }

    private static func body(_ message: JSON) -> RecordedBody {
        if let reason = message["body"]?["unread"]?.stringValue { return .unread(reason: reason) }
        let bytes = Array(message.string("body").utf8)
        guard let length = message["truncatedFrom"]?.intValue, length > 0 else { return .whole(bytes) }
        return .beginning(bytes, length: Int(length))
    }
}

extension JSON {
    fileprivate func string(_ key: String) -> String { self[key]?.stringValue ?? "" }
    fileprivate func strings(_ key: String) -> [String] { self[key]?.arrayValue?.compactMap(\.stringValue) ?? [] }
}
