import ArgumentParser
import MockCore
import OpenAPIContract
import UserInput
import WireJSON

/// The option that names the document to check against; `contract` and `proxy` share it.
struct DocumentFlags: ParsableArguments {
    @Option(
        name: .customLong("openapi"),
        help: ArgumentHelp(
            "Validate against this OpenAPI document, JSON or YAML. (default: built in)", valueName: "file"))
    var file: String?

    /// The document, and its JSON.
    func document(
        _ environment: Environment
    ) throws(CommandFailure) -> (contract: OpenAPIDocument, source: JSON) {
        let path = try environment.value(self.file, "openapi")
        var file = InputFile(bytes: try APIDocument.forCommand().bytes, name: "the built-in document", kind: .openAPI)
        do {
            if let path { file = try InputFile(path: path, kind: .openAPI) }
            let source = try file.json()
            return (try OpenAPIDocument(source), source)
        } catch let error as DocumentError {
            let line = error.problems.first.flatMap { file.place(of: $0.pointer) }.map { " (\($0))" } ?? ""
            throw .cannotStart("--openapi: \(file.name): \(error)\(line)")
        } catch {
            throw .cannotStart("--openapi: \(error)")
        }
    }
}
