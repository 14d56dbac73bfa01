import Scheduler0Testing

/// The tests of this module are of the documented behaviour, and make mistakes on purpose.
func withWorld<Value>(
    _ options: TestWorld.Options = .init(), isolation: isolated (any Actor)? = #isolation,
    _ body: (TestWorld) async throws -> Value
) async throws -> Value {
    var options = options
    (options.profile, options.strict) = (options.profile ?? .documented, options.strict ?? false)
    return try await Scheduler0Testing.withWorld(options, body)
}
