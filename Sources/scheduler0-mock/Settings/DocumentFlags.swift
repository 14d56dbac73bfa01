import ArgumentParser
import ContractReport
import MockCore
import MockServer
import OpenAPIContract
import Scheduler0MockUserInput
import WireJSON

/// The options of `contract` and `proxy` that choose the OpenAPI document, and the API's path prefix in the traffic.
struct DocumentFlags: ParsableArguments {
    @Option(
        name: .customLong("openapi"),
        help: ArgumentHelp(
            "Validate against this OpenAPI document, JSON or YAML. (default: built in)", valueName: "file"),
        completion: .file())
    var file: String?

    @OptionGroup var api: APIFlags

    @Option(
        help: ArgumentHelp(
            "The path prefix of the Flask-APScheduler API in the traffic. (default: inferred from each path)",
            valueName: "path"))
    var flaskPrefix: String?

    func location(_ environment: Environment) throws(CommandFailure) -> APILocation {
        let prefix: String? = try environment.value(flaskPrefix, "flask-prefix")
        if let prefix, !prefix.hasPrefix("/") || prefix.hasSuffix("/") {
            throw .cannotStart(
                "--flask-prefix: \"\(prefix)\" must start with a slash and not end with one, as in /api/scheduler")
        }
        return APILocation(of: try api.chosen(environment), chosenPrefix: prefix)
    }

    /// Loads the OpenAPI document, and returns it with the JSON that it was parsed from.
    func document(
        _ environment: Environment
    ) throws(CommandFailure) -> (contract: OpenAPIDocument, source: JSON) {
        let path = try environment.path(self.file, "openapi")
        let builtIn = try api.chosen(environment).documentBytes
        var file = InputFile(bytes: builtIn, name: "the built-in document", kind: .openAPI)
        do {
            if let path { file = try InputFile(path: path, kind: .openAPI) }
            let source = try file.json()
            let folder = path?.lastIndex(of: "/").flatMap { path?[...$0] } ?? ""
            let located = { (path: String) in path.hasPrefix("/") ? path : "\(folder)\(path)" }
            let files = ReferencedFiles(
                identify: { try InputFile.identity(of: located($0)) },
                read: { path in
                    InputPaths.note(located(path), from: "--openapi")
                    return try InputFile(path: located(path), kind: .openAPI).json()
                })
            return (try OpenAPIDocument(source.asDocumented, reading: files), source)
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
