import HTTPSyntax
package import OpenAPIContract
package import Scheduler0MockUserInput
package import WireJSON

/// Checks recorded traffic: HAR 1.2, as browsers, proxies and HTTP tools write it.
package struct HARCheck: Sendable {
    package struct Options: Sendable {
        /// Only entries for these hosts are checked, each as `host` or `host:port`; empty for all.
        package var hosts: [String] = []
        /// Whether a request that violates the OpenAPI document fails the run.
        package var strictRequests = false
        /// Whether input that the server ignores is a contract violation.
        package var failsOnIgnored = false
        package var minimumCoverage: Double?
        /// Contract violations that are accepted.
        package var baseline: Baseline?
        /// Only entries at or under this path are checked. It has no trailing slash.
        package var basePath = ""
        package var location = APILocation()
        /// Known deviations that are listed and do not fail the run.
        package var knownDeviations: [KnownDeviation] = []

        package init(hosts: [String] = [], strictRequests: Bool = false, minimumCoverage: Double? = nil) {
            self.hosts = hosts
            self.strictRequests = strictRequests
            self.minimumCoverage = minimumCoverage
        }
    }

    private let checker: ExchangeChecker
    private let source: JSON?
    private let options: Options

    /// - Parameter source: The document's JSON, for the coverage of response fields.
    package init(document: OpenAPIDocument, source: JSON? = nil, options: Options = Options()) {
        checker = ExchangeChecker(document: document, location: options.location)
        self.source = source
        self.options = options
    }

    /// Checks every entry.
    ///
    /// - Throws: If the bytes are not a HAR file or have no entry to check, because an empty check must not pass.
    package func report(of bytes: [UInt8], fileName: String) throws(HARError) -> Report {
        try report(of: InputFile(bytes: bytes, name: fileName, kind: .har), addingTo: nil)
    }

    /// Checks one more file, continuing the report of the files before it.
    package func report(of file: InputFile, addingTo earlier: Report?) throws(HARError) -> Report {
        var report =
            earlier
            ?? Report(
                kind: .har, target: file.name, document: checker.document,
                coverage: Coverage(of: checker.document, source: source), startedAt: nil)
        if earlier != nil { report.target += ", \(file.name)" }
        report.minimumCoverage = options.minimumCoverage
        if options.failsOnIgnored { report.severities[.ignored] = .violation }
        report.baseline = options.baseline
        report.knownDeviations = options.knownDeviations
        let countBefore = report.exchangeCount
        var isAnyChosen = false
        var leftOut: [String: Int] = [:]
        try HARReader(fileName: file.name, isChosen: isChosen).read(file) { entry in
            guard isChosen(entry.exchange.url) else {
                leftOut[URLParts(entry.exchange.url).hostAndPort?.lowercased() ?? "", default: 0] += 1
                return
            }
            isAnyChosen = true
            report.startedAt = report.startedAt ?? entry.exchange.startedAt
            add(entry, to: &report, file.name)
        }
        guard isAnyChosen else { throw nothingToCheck(leftOut.keys.sorted(), file.name) }
        if !leftOut.isEmpty {
            let entries = PlainText.count(leftOut.values.reduce(0, +), "entry", "entries")
            report.notes.append("\(entries) for other hosts \(options.basePath.isEmpty ? "" : "or paths ")left out")
        }
        guard report.exchangeCount > countBefore else { throw nothingChecked(report, file.name) }
        return report
    }

    private func add(_ entry: HAREntry, to report: inout Report, _ fileName: String) {
        if let finding = closedConnection(entry, source: "\(fileName), \(entry.pointer)") {
            report.exchangeCount += 1
            return report.add(finding)
        }
        if let reason = entry.skipReason { return report.addUnchecked(reason) }
        var checked = checker.check(entry.exchange)
        if entry.isFromMock {
            checked.request.removeAll(where: Self.isCausedByMask)
            checked.response.removeAll(where: Self.isCausedByMask)
            // The mock served this request from another API, such as Flask-APScheduler's under a custom prefix.
            if entry.exchange.status != 404, checker.location.path(of: entry.exchange, in: checker.document) == nil {
                return report.addUnchecked("outside the API")
            }
        }
        if checked.operation == nil, checked.undocumented == nil {
            for reason in checked.unchecked { report.addUnchecked(reason) }
            return
        }
        report.durationMilliseconds += entry.exchange.durationMilliseconds
        report.add(
            checked, of: entry.exchange, strictRequests: options.strictRequests,
            source: "\(fileName), \(entry.pointer)")
    }

    private static func isCausedByMask(_ violation: Violation) -> Bool {
        ["pattern", "format", "minLength", "enum"].contains(violation.keyword)
            && violation.found.contains(SecretMask.hidden)
    }

    /// The finding that `proxy` makes when the server closes the connection. An entry that does not say why it has no
    /// response counts only if a known deviation explains it.
    private func closedConnection(_ entry: HAREntry, source: String) -> Finding? {
        guard entry.exchange.status == nil, let operationID = checker.operationID(of: entry.exchange) else {
            return nil
        }
        var exchange = entry.exchange
        exchange.responseBody = .connectionClosed
        let finding = Finding(
            operationID: operationID, source: source, exchange: exchange,
            expectation: .init(expected: "a complete response", found: "the connection was closed"))
        let isExplained = entry.failure == nil && options.knownDeviations.contains { $0.explains(finding) }
        return entry.isClosedByServer || isExplained ? finding : nil
    }

    private func isChosen(_ url: String) -> Bool {
        guard !options.hosts.isEmpty else { return true }
        let url = URLParts(url)
        guard let host = url.host else { return false }
        let names = [host, "\(host):\(url.port ?? (url.usesTLS ? "443" : "80"))"]
        return options.hosts.contains { chosen in names.contains { $0.isSame(ignoringCaseOf: chosen) } }
            && (url.path + "/").hasPrefix(options.basePath + "/")
    }

    private func nothingToCheck(_ hosts: [String], _ fileName: String) -> HARError {
        guard !hosts.isEmpty else {
            return HARError(fileName: fileName, place: "/log/entries", message: "no entries, so nothing to check")
        }
        return HARError(
            fileName: fileName, place: "/log/entries",
            message: "no entry is for \(options.hosts.joined(separator: ", "))\(options.basePath); "
                + "the file has \(hosts.prefix(10).map(PlainText.oneLine).joined(separator: ", "))")
    }

    private func nothingChecked(_ report: Report, _ fileName: String) -> HARError {
        let reasons = report.unchecked.keys.sorted().joined(separator: ", ")
        return HARError(fileName: fileName, place: "/log/entries", message: "no entry could be checked: \(reasons)")
    }
}
