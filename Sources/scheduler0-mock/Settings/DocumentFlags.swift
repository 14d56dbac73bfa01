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
            "Validate against this OpenAPI document, JSON or YAML. (default: built in)", valueName: "file"),
        completion: .file())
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
            let folder = path?.lastIndex(of: "/").flatMap { path?[...$0] } ?? ""
            let located = { (path: String) in path.hasPrefix("/") ? path : "\(folder)\(path)" }
            let files = ReferencedFiles(
                identify: { try InputFile.identity(of: located($0)) },
                read: { try InputFile(path: located($0), kind: .openAPI).json() })
            return (try OpenAPIDocument(source, reading: files), source)
        } catch let error as DocumentError {
            // The place of a problem in another file starts with that file's name.
            let pointer = error.problems.first.flatMap { $0.pointer.hasPrefix("#") ? $0.pointer : nil }
            let line = pointer.flatMap { file.place(of: $0) }.map { " (\($0))" } ?? ""
            throw .cannotStart("--openapi: \(file.name): \(error)\(line)")
        } catch {
            throw .cannotStart("--openapi: \(error)")
        }
    }
}
