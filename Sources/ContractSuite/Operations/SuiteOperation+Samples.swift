import HTTPSyntax
import OpenAPIContract
import WireJSON

/// The paths and bodies for the scenarios that send a request to every operation.
extension SuiteOperation {
    /// The path with IDs that do not exist, and with the query parameters that either document requires.
    func path(id: String = String(RowID.unknown), around date: String = "2026-01-01T00:00:00Z") -> String {
        var path = pathTemplate.replacing("{id}", with: id).replacing("-tasks/{requestId}", with: "-tasks/nosuchtask")
        if isCustom { path.replace(#/\{[^}]*\}/#, with: String(RowID.unknown)) }
        let parameters = ((builtIn?.parameters ?? []) + contract.parameters).filter { $0.location == .query }
        var names: [String] = []
        for parameter in parameters where parameter.isRequired && !names.contains(parameter.name) {
            names.append(parameter.name)
        }
        let query = names.map { name in
            let value = sample(of: name, fitting: parameters.filter { $0.name == name }, date)
            return "\(name.percentEncoded())=\(value.percentEncoded().replacing("%3A", with: ":"))"
        }
        return query.isEmpty ? path : "\(path)?\(query.joined(separator: "&"))"
    }

    /// - Parameter definitions: What the documents say of the parameter, the built-in one first.
    private func sample(of name: String, fitting definitions: [Parameter], _ date: String) -> String {
        let (day, time, unknown) = (
            String(date.prefix(10)), String(date.dropFirst(11).prefix(8)), String(RowID.unknown)
        )
        let known = ["startDate": day, "startTime": time, "nodeId": unknown, "seedNodeId": unknown][name]
        let usual = known ?? TestContext.deadAddress
        if builtIn?.parameters.contains(where: { $0.name == name && $0.isRequired }) == true { return usual }
        let generic = [usual, "1", "false", date, day, "00000000-0000-4000-8000-000000000000", "sample"]
        // A number or a value of the document, such as `all`, could aim a write at the user's rows or account.
        let candidates =
            method == "GET"
            ? definitions.flatMap(\.suggestedValues) + generic : [unknown] + generic.filter { Int($0) == nil }
        return candidates.first { value in definitions.allSatisfy { $0.accepts(queryValue: value) } }
            ?? candidates.first(where: definitions[0].accepts) ?? usual
    }

    var updatesAISettings: Bool { ["updateAISettings", "updateAccountAISettings"].contains(id) }
    var cleansUpLog: Bool { id == "cleanupOldExecutionLogs" }

    /// The body of a request that must be rejected before its body is read. `{}` would clear the AI settings.
    var invalidBody: JSON? {
        guard takesBody else { return nil }
        if cleansUpLog { return Self.invalidCleanUp }
        return updatesAISettings ? ["active_models": Self.invalidModels] : [:]
    }

    /// A clean-up of the log with two reasons to be rejected.
    static let invalidCleanUp: JSON = ["accountId": .string(String(RowID.unknown)), "retentionMonths": "all"]

    /// A choice of models that has neither a provider nor a model.
    static let invalidModels: JSON = [[:]]
}
