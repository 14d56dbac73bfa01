import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import Synchronization
import WireJSON

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The rules that apply to every response.
extension Recorder {
    func note(_ exchange: RecordedExchange, isDocumented: Bool, isHidden: Bool = false) {
        let operation = isDocumented ? operation(exchange.method, url: exchange.url) : nil
        let checked = operation.map { validator.check(exchange, of: $0) } ?? CheckedExchange(operation: nil)
        let json = operation != nil && !exchange.isDocumentedError ? checked.responseJSON : exchange.envelope
        let isRefusedLoopbackWrite = LoopbackRefusal.mayExplain(exchange)
        let fault = RateLimit.fault(of: exchange)
        state.withLock { state in
            state.report.exchangeCount += 1
            state.last = Recorded(exchange: exchange, operationID: operation?.id, json: json)
            if isRefusedLoopbackWrite { state.seen.hasRefusedLoopbackWrite = true }
            if let operation, state.routes.note(exchange, of: operation, isHidden: isHidden) {
                state.seen.skipReason = SkipReason.missingRoute
                return
            }
            if exchange.isRejectedHead, !state.permissions.isMock {
                state.seen.skipReason = "the server does not allow HEAD, which is optional"
                return
            }
            if Self.isRefusedInSystemAccount(exchange, operation?.id, json) {
                state.seen.skipReason = SkipReason.systemRows
            }
            state.seen.exhaustion = state.seen.exhaustion ?? Self.exhaustion(exchange.status, json)
            if let operation, let status = exchange.status {
                state.report.coverage.record(operationID: operation.name, status: status, body: checked.responseJSON)
                state.report.coverage.record(checked.input, operationID: operation.name)
                state.report.addUnchecked(in: checked)
                if status == 403 { noteRefusal(exchange, operation, &state) }
            }
            let suspect = (fault ?? (exchange.method == "GET" ? state.hiddenCache : nil)).map {
                Finding(operationID: operation?.id, exchange: exchange, fault: $0)
            }
            state.seen.suspect = state.seen.suspect ?? suspect
            // A cached response may be stale or meant for another caller, so it says nothing about the server.
            if exchange.method == "GET", let suspect, case .cached = suspect.fault { return }
            if let suspect, case .rateLimit = suspect.fault { return state.seen.findings.append(suspect) }
            // The suite sends invalid requests on purpose, so only findings about responses count.
            for var finding in Finding.joiningRenamedField(checked.responseFindings(exchange)) {
                finding.operationID = operation?.id
                state.seen.findings.append(finding)
            }
            if let finding = operation.flatMap({ RepeatedRows.finding(in: exchange, $0, json) }) {
                state.seen.findings.append(finding)
            }
            for expectation in [
                operation.flatMap { Ownership.violation(of: exchange, $0, json, state.guarded) },
                Self.shown(state.secrets, in: exchange.responseBody.bytes),
            ].compactMap(\.self) {
                state.seen.findings.append(
                    Finding(operationID: operation?.id, exchange: exchange, expectation: expectation))
            }
        }
    }

    /// Read in source: server-behaviour 4.2, 4.3.
    private static func isRefusedInSystemAccount(_ exchange: RecordedExchange, _ operationID: String?, _ json: JSON?)
        -> Bool
    {
        exchange.status == 400 && exchange.requestHeaders["X-Account-ID"] == "1"
            && ["archiveCredential", "deleteProject"].contains(operationID)
            && json?["data"]?.text.localizedLowercaseContains("system") == true
    }

    private static func exhaustion(_ status: Int?, _ json: JSON?) -> String? {
        let message = json?["data"]?.stringValue ?? ""
        if status == 402, message.contains("credit") { return SkipReason.noCredit }
        return status == 429 && message.contains("monthly AI") ? SkipReason.noAIQuota : nil
    }

    private func noteRefusal(_ exchange: RecordedExchange, _ operation: SuiteOperation, _ state: inout State) {
        let key = exchange.requestHeaders["X-API-Key"]
        guard let excused = state.excused, let scope = operation.scope, excused.scopes.contains(scope),
            key == excused.key
        else { return }
        state.seen.missingScope = scope
    }

    private static func shown(_ secrets: [Secret], in body: [UInt8]) -> Finding.Expectation? {
        let text = String(decoding: body, as: UTF8.self)
        return secrets.first { strstr(text, $0.value) != nil }.map {
            .init(expected: "no secret in the answer", found: $0.name, about: .secret($0.name))
        }
    }
}
