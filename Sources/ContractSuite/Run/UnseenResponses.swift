import ContractReport
import OpenAPIContract
import Scheduler0API
import WireJSON

/// Why a documented response was not seen.
enum UnseenResponses {
    static func explain(
        _ report: inout Report, _ operations: MatchedOperations, withheld: Set<String>, callers: Callers,
        _ permissions: Permissions, isWhole: Bool
    ) {
        let skipped = skipReasons(report)
        report.coverage.provocable = []
        for operation in operations.documented {
            for response in operation.contract.responses {
                let pair = Coverage.Pair(operationID: operation.name, status: response.status)
                // A 403 needs a key of the suite, and those are deleted before a request that can end the node.
                let needsDeletedKey = skipped[operation.name] == SkipReason.endsNode && response.status == .exact(403)
                if operation.provocation(of: response) == nil, !needsDeletedKey {
                    report.coverage.provocable?.insert(pair)
                    if withheld.contains(operation.id) { report.coverage.withheld.insert(pair) }
                }
                report.coverage.reasons[pair] = reason(
                    operation, response, callers, permissions, isWhole: isWhole, skipped[operation.name])
            }
        }
        report.notes.append(provocable(report.coverage))
        if callers.admin == nil { report.notes.append("skipped everything that \(SkipReason.noAdmin)") }
        for scope in callers.lacking.sorted(by: { $0.rawValue < $1.rawValue }) {
            report.notes.append("skipped everything that \(SkipReason.noScope(scope))")
        }
        if let made = callers.accounts?.made, !made.isEmpty, !permissions.isMock || permissions.mayHarm {
            let ids = made.map(String.init).joined(separator: ", ")
            report.notes.append(
                "accounts made: \(ids); accounts cannot be deleted, so later runs reuse them where possible")
        }
    }

    private static func provocable(_ coverage: Coverage) -> String {
        let percentage = (coverage.provocablePercentage * 10).rounded(.down) / 10
        let withheld = coverage.withheldPairCount
        return "of \(coverage.provocablePairCount) documented responses that a request can provoke, "
            + "\(coverage.seenProvocablePairCount) were seen (\(percentage) %)"
            + (withheld == 0 ? "" : "; --min-coverage also counts the \(withheld) of withheld writes")
    }

    private static func reason(
        _ operation: SuiteOperation, _ response: Response, _ callers: Callers, _ permissions: Permissions,
        isWhole: Bool,
        _ skipped: String?
    ) -> String {
        switch operation.provocation(of: response) {
        case "cluster": return "needs a cluster state that this run cannot cause"
        case "profile-server": return "returned only with --profile server"
        case "size": return "a size limit shared by all operations: see the scenario wire-limits"
        case let other?: return "provoked by \(other) only"
        case nil: break
        }
        if !isWhole { return "not all scenarios ran" }
        if callers.admin == nil, operation.scope == .admin { return SkipReason.noAdmin }
        if let scope = operation.scope, callers.lacking.contains(scope) { return SkipReason.noScope(scope) }
        if let skipped { return skipped }
        // The response may be one that only a caller with more rights can trigger.
        if callers.admin == nil { return SkipReason.noAdmin }
        if callers.login == nil { return SkipReason.noLogin }
        return permissions.objection(to: .cluster) ?? "no request of this suite provokes it"
    }

    /// Maps an operation's ID to the reason why one of its checks was skipped.
    private static func skipReasons(_ report: Report) -> [String: String] {
        var reasons: [String: String] = [:]
        for check in report.checks {
            if case .skipped(let reason) = check.outcome, let id = check.operationID {
                reasons[id] = reasons[id] ?? reason
            }
        }
        return reasons
    }
}
