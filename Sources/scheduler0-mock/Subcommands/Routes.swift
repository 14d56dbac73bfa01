import ArgumentParser
import MockCore
import OpenAPIContract
import WireJSON

/// `routes`: prints the operations of the OpenAPI document, one per line.
struct Routes: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "routes",
        abstract: "Print every operation: method, path, operationId, scope.")

    @OptionGroup var api: APIFlags

    func run() throws {
        let document = try api.chosen(.ofProcess).contract
        let prefix = document.serverPrefixes.first ?? ""
        let rows = document.operations.map { operation in
            [
                operation.method, prefix + operation.pathTemplate, operation.id,
                operation.extensions["x-required-scope"]?.stringValue ?? "none",
            ]
        }
        Standard.output.write(Table(rows: rows).lines().map { $0 + "\n" }.joined())
    }
}
