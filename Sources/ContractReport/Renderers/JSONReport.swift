import CivilTime
import OpenAPIContract
package import WireJSON

/// The report as JSON.
package struct JSONReport: Sendable {
    private let report: Report

    package init(_ report: Report) { self.report = report }

    package var text: String { json.prettyPrinted() + "\n" }

    package var json: JSON {
        let counts = report.counts
        let fields: JSONObject = [
            "kind": .string(report.kind.rawValue),
            "target": .string(SecretMask.masked(url: report.target)),
            "document": ["title": .string(report.documentTitle), "version": .string(report.documentVersion)],
            "startedAt": report.startedAt.map { .string($0.rfc3339()) } ?? .null,
            "durationMilliseconds": .double(Self.rounded(report.durationMilliseconds)),
            "passed": .bool(ReportWords(report).byVerdict(failed: false, unfinished: false, passed: true)),
            "interrupted": .bool(report.isInterrupted),
            "verdict": .string(ReportWords(report).verdict),
            "counts": [
                "checks": .int(Int64(report.checks.count)), "passed": .int(Int64(counts.passed)),
                "failed": .int(Int64(counts.failed)), "skipped": .int(Int64(counts.skipped)),
                "exchanges": .int(Int64(counts.exchanges)), "breaches": .int(Int64(counts.contractViolations)),
                "warnings": .int(Int64(counts.warnings)), "accepted": .int(Int64(counts.accepted)),
                "habits": .int(Int64(counts.knownDeviations)), "violations": .int(Int64(counts.faults)),
                "omittedFindings": .int(Int64(report.omitted.values.reduce(0, +))),
                "ignored": .int(Int64(report.total(of: [.ignored]))),
                "differences": .int(Int64(report.total(of: [.difference]))),
                "hazards": .int(Int64(report.total(of: [.hazard]))),
                "uncheckedBodies": .int(Int64(report.uncheckedBodyCount)),
            ],
            "checks": .array(report.checks.map(Self.check)),
            "findings": .array(report.findings.map(finding)),
            "coverage": coverage,
            "unchecked": unchecked, "omitted": omitted,
            "uncheckedParts": .array(report.uncheckedParts.map(JSON.string)),
            "notes": .array(report.notes.map { .string($0) }), "sweep": .array(report.sweepRows.map(\.json)),
        ]
        return withOptionalFields(fields)
    }

    /// A report with only the fields that merging needs, which is small enough to fetch after every test.
    package var partial: JSON {
        let rows = report.coverage.rows.filter { !$0.seen.isEmpty }.map { row -> JSON in
            [
                "operationId": .string(row.operationID), "statuses": Self.statuses(row),
                "parameters": Self.names(row.parameters), "requestFields": Self.names(row.requestFields),
            ]
        }
        let fields: JSONObject = [
            "kind": .string(report.kind.rawValue), "counts": ["exchanges": .int(Int64(report.exchangeCount))],
            "findings": .array(report.findings.map(finding)), "coverage": ["rows": .array(rows)],
            "unchecked": unchecked, "omitted": omitted, "strictFailures": .array(report.strictFailures.map(\.json)),
        ]
        return withOptionalFields(fields)
    }

    private func withOptionalFields(_ fields: JSONObject) -> JSON {
        var fields = fields
        if !report.unlistedHosts.isEmpty { fields.append("unlistedHosts", report.unlistedHosts.json) }
        return Self.object(fields, adding: "api", report.api)
    }

    private static func object(_ fields: JSONObject, adding name: String, _ value: String?) -> JSON {
        var fields = fields
        if let value { fields.append(name, .string(value)) }
        return .object(fields)
    }

    private var unchecked: JSON {
        .object(JSONObject(report.unchecked.sorted { $0.key < $1.key }.map { ($0.key, .int(Int64($0.value))) }))
    }

    private var omitted: JSON {
        var rows: [JSON] = []
        for kind in Finding.Kind.allCases {
            for severity in Finding.Severity.allCases {
                guard let count = report.omittedByKind[kind]?[severity] else { continue }
                rows.append([
                    "kind": .string(kind.rawValue), "severity": .string(severity.rawValue), "count": .int(Int64(count)),
                ])
            }
        }
        return .array(rows)
    }

    private static func statuses(_ row: Coverage.Row) -> JSON {
        .object(JSONObject(row.seen.sorted { $0.key < $1.key }.map { (String($0.key), .int(Int64($0.value))) }))
    }

    private static func names(_ names: Coverage.Names) -> JSON {
        ["seen": .array(names.seen.sorted().map(JSON.string)), "unseen": .array(names.unseen.map(JSON.string))]
    }

    private static func total(_ total: (seen: Int, all: Int)) -> JSON {
        ["seen": .int(Int64(total.seen)), "all": .int(Int64(total.all))]
    }

    private static func occurrence(_ occurrence: Finding.Occurrence) -> JSON {
        [
            "operationId": optional(occurrence.operationID), "check": optional(occurrence.checkName),
            "source": optional(occurrence.source), "exchange": optional(occurrence.exchange),
            "sentence": .string(occurrence.message),
        ]
    }

    private static func check(_ check: Check) -> JSON {
        let outcome: (word: JSON, reason: JSON) =
            switch check.outcome {
            case .passed: ("passed", .null)
            case .failed: ("failed", .null)
            case .skipped(let reason): ("skipped", .string(reason))
            }
        return [
            "name": .string(check.name), "story": .string(check.scenario), "operationId": optional(check.operationID),
            "outcome": outcome.word, "reason": outcome.reason,
            "durationMilliseconds": .double(rounded(check.durationMilliseconds)),
        ]
    }

    private func finding(_ finding: Finding) -> JSON {
        let text = FindingText(finding, in: report.coverage)
        var fields: JSONObject = [
            "severity": .string(finding.severity.rawValue), "cause": .string(finding.cause.id),
            "kind": .string(finding.kind.rawValue),
            "sentence": .string(text.sentence), "advice": Self.optional(text.advice),
            "count": .int(Int64(finding.count)), "operations": .array(finding.operationIDs.map { .string($0) }),
            "checks": .array(finding.checkNames.map { .string($0) }),
            "check": Self.optional(finding.checkName),
            "operationId": Self.optional(finding.operationID), "source": Self.optional(finding.source),
            "expectation": finding.expectation.map {
                ["expected": .string($0.expected), "found": .string(SecretMask.masked(text: $0.found))]
            } ?? .null,
            "violations": .array(finding.violations.map(Self.violation)),
            "curl": Self.optional(text.curl),
            "exchange": finding.exchange.map(Self.exchange) ?? .null,
            "occurrences": .array(finding.occurrences.map(Self.occurrence)),
        ]
        if finding.isReproduced { fields["reproduced"] = true }
        return Self.object(fields, adding: "uncheckedApi", finding.uncheckedAPI)
    }

    private static func violation(_ violation: Violation) -> JSON {
        [
            "location": .string(violation.location.description), "pointer": .string(violation.pointer),
            "keyword": .string(violation.keyword), "schemaPointer": .string(violation.schemaPointer),
            "expected": .string(violation.expected), "found": .string(FindingText.found(violation)),
        ]
    }

    private static func exchange(_ exchange: RecordedExchange) -> JSON {
        [
            "method": .string(exchange.method), "url": .string(SecretMask.masked(url: exchange.url)),
            "startedAt": exchange.startedAt.map { .string($0.rfc3339()) } ?? .null,
            "durationMilliseconds": .double(rounded(exchange.durationMilliseconds)),
            "request": [
                "headers": headers(exchange.requestHeaders), "body": body(exchange.requestBody),
                "truncatedFrom": length(exchange.requestBody),
            ],
            "response": [
                "status": exchange.status.map { .int(Int64($0)) } ?? .null,
                "headers": headers(exchange.responseHeaders), "body": body(exchange.responseBody),
                "truncatedFrom": length(exchange.responseBody),
            ],
        ]
    }

    /// Returns a list of name and value pairs, so that a repeated header is kept.
    private static func headers(_ headers: [RecordedExchange.Field]) -> JSON {
        .array(headers.map { ["name": .string($0.name), "value": .string(SecretMask.masked($0.value, of: $0.name))] })
    }

    /// The full length of a body of which only the beginning was kept.
    private static func length(_ body: RecordedBody) -> JSON {
        if case .beginning(_, let length) = body { .int(Int64(length)) } else { .null }
    }

    private static func body(_ body: RecordedBody) -> JSON {
        switch body {
        case .whole([]): .null
        case .whole, .beginning: .string(SecretMask.masked(text: String(decoding: body.bytes, as: UTF8.self)))
        case .unread(let reason): ["unread": .string(reason)]
        }
    }

    private var coverage: JSON {
        let coverage = report.coverage
        let gate = report.operationGate
        return [
            "percentage": .double(Self.rounded(coverage.percentage)),
            "minimum": report.minimumCoverage.map { .double($0) } ?? .null,
            "statuses": [
                "seen": .int(Int64(coverage.seenPairCount)), "all": .int(Int64(coverage.documentedPairCount)),
            ],
            "operations": [
                "seen": .int(Int64(coverage.seenOperationCount)), "all": .int(Int64(coverage.rows.count)),
                "minimum": gate.minimum.map(JSON.double) ?? .null,
                "skipped": .array(gate.skipped.sorted().map(JSON.string)),
                "notCalled": .array(gate.notCalled(in: coverage).map { .string($0.operationID) }),
            ],
            "fields": [
                "seen": .int(Int64(coverage.seenFieldCount)), "all": .int(Int64(coverage.documentedFieldCount)),
            ],
            "parameters": Self.total(coverage.total(\.parameters)),
            "requestFields": Self.total(coverage.total(\.requestFields)),
            "rows": .array(coverage.rows.map(row)),
        ]
    }

    private func row(_ row: Coverage.Row) -> JSON {
        let answers = row.documented.map { range -> JSON in
            let pair = Coverage.Pair(operationID: row.operationID, status: range)
            let missing = row.fields[range, default: []].subtracting(row.seenFields[range, default: []])
            let count = row.count(of: range)
            return [
                "status": .string(range.description), "count": .int(Int64(count)),
                "reason": count > 0 ? .null : Self.optional(report.coverage.reasons[pair]),
                "unseenFields": .array(count > 0 ? missing.sorted().map { .string($0) } : []),
            ]
        }
        let others = row.seen.filter { row.range(of: $0.key) == nil }.sorted { $0.key < $1.key }
        return [
            "operationId": .string(row.operationID), "method": .string(row.method), "path": .string(row.path),
            "documented": .array(answers), "statuses": Self.statuses(row),
            "parameters": Self.names(row.parameters), "requestFields": Self.names(row.requestFields),
            "undocumented": .array(others.map { ["status": .int(Int64($0.key)), "count": .int(Int64($0.value))] }),
        ]
    }

    private static func optional(_ text: String?) -> JSON { text.map { .string($0) } ?? .null }

    /// Rounds to three decimal places.
    private static func rounded(_ number: Double) -> Double { (number * 1_000).rounded() / 1_000 }
}
