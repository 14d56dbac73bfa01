import ArgumentParser
import MockCore

/// `openapi`: prints the built-in document byte for byte. `/openapi.json` serves that of Scheduler0.
struct OpenAPI: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: "openapi", abstract: "Print the OpenAPI document.")

    @OptionGroup var api: APIFlags

    func run() throws {
        Standard.output.write(try api.chosen(.ofProcess).documentBytes)
    }
}
