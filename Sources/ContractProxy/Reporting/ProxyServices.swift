import CivilTime
import ContractReport
import OpenAPIContract
import Sockets

/// The options, validator and report that all connections share.
struct ProxyServices: Sendable {
    let options: ProxyOptions
    let checker: ExchangeChecker
    let report: ProxyReport
    let dialer: Dialer
    let addedHeaders: AddedHeaders

    init(_ options: ProxyOptions) {
        self.options = options
        dialer = options.dialer ?? Dialer(trusting: options.caFile)
        addedHeaders = AddedHeaders(dialer.headers)
        checker = ExchangeChecker(document: options.document, location: options.location)
        report = ProxyReport(options)
    }

    /// Checks an exchange and records what was found.
    ///
    /// - Returns: The result without known deviations, which reach the client unchanged and uncounted.
    func check(_ exchange: RecordedExchange) -> CheckedExchange {
        var exchange = exchange
        let corrupt = exchange.decodeBodies(limitBytes: options.heldBodyLimitBytes)
        exchange = addedHeaders.masked(in: exchange)
        var checked = checker.check(exchange)
        checked.request += corrupt.request
        checked.response += corrupt.response
        report.record(checked, of: exchange)
        guard !options.knownDeviations.isEmpty else { return checked }
        for finding in checked.responseFindings(exchange)
        where options.knownDeviations.contains(where: { $0.explains(finding) }) {
            checked.response.removeAll { finding.violations.contains($0) }
        }
        return checked
    }
}
