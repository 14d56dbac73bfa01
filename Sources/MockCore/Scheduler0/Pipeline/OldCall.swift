import OpenAPIContract
import WireJSON

/// A request in a form that older clients send, and that the mock still serves.
/// Inferred: server-behaviour 1, the last table, and 12; the 2026 server has no handler for these forms.
package struct OldCall {
    /// For example, `POST /prompt`.
    package let form: String
    /// A sentence that tells the user what has replaced this form.
    package private(set) var advice: String

    package init?(_ request: APIRequest) {
        guard let operation = request.operation else {
            let call = request.call
            guard let (old, new) = OldPaths.successor(of: call.apiPath) else { return nil }
            (form, advice) = ("\(call.method) \(old)", "Its successor is \(new).")
            return
        }
        if operation.id == "restoreDatabase" {
            let names = request.json?.objectValue?.keys.map { $0.lowercased() } ?? []
            guard names.contains("backuppath"), !names.contains("filepath") else { return nil }
            (form, advice) = ("the field backupPath of POST /cluster/restore", "Its successor is filePath.")
            return
        }
        guard operation.isDeprecated, let id = operation.extensions["x-successor"]?.stringValue,
            let successor = try? APIDocument.builtIn.get().contract.operation(id: id)
        else { return nil }
        form = "\(operation.method) \(operation.pathTemplate)"
        advice = "Its successor is \(successor.method) \(successor.pathTemplate)."
        if operation.id == "createJobConfigurations" {
            advice += " Here the old path returns a list under --api-level 1.0, and an object under 1.2."
        }
    }
}
