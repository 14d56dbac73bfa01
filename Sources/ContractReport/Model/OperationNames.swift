/// The names that the user's document gives to operations, by the IDs that the contract suite has for them.
///
/// Scenarios and known deviations use the IDs. A report replaces them as it takes a check or a finding.
package struct OperationNames: Sendable {
    private let names: [String: String]

    package init(_ names: [String: String] = [:]) { self.names = names.filter { $0.key != $0.value } }

    package func applied(toTitle title: String) -> String {
        title.split(separator: " ", omittingEmptySubsequences: false).map { name(of: String($0)) }.joined(
            separator: " ")
    }

    private func name(of id: String) -> String { names[id] ?? id }

    /// The check keeps its built-in titles as further names, because older baselines have titles of both kinds.
    func applied(to check: Check) -> Check {
        guard !names.isEmpty else { return check }
        var named = check
        named.name = applied(toTitle: check.name)
        named.operationID = check.operationID.map(name)
        named.formerNames += check.formerNames.map(applied(toTitle:)) + [check.fullName]
        return named
    }

    func applied(to finding: Finding) -> Finding {
        guard !names.isEmpty else { return finding }
        var named = finding
        (named.builtInCheckName, named.builtInOperationID) = (finding.checkName, finding.operationID)
        named.checkName = finding.checkName.map(applied(toTitle:))
        named.operationID = finding.operationID.map(name)
        return named
    }
}
