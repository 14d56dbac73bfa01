import ArgumentParser
import MockCore

extension APIName: ExpressibleByArgument {}

/// The option that chooses the API that a command checks or prints.
struct APIFlags: ParsableArguments {
    @Option(help: "The API whose OpenAPI document is used. (default: scheduler0)")
    var api: APIName?

    /// Returns nil if neither the option nor its variable is set.
    func given(_ environment: Environment) throws(CommandFailure) -> APIName? { try environment.value(api, "api") }

    func chosen(_ environment: Environment) throws(CommandFailure) -> APIName { try given(environment) ?? .standard }
}
