/// What reports and sweeps know a test by.
struct TestIdentity {
    var name: String
    /// False if other tests may have the same name. The server then numbers them.
    var isUnique = true
    /// The arguments that make the test program run only this test.
    var selection: [String] = []

    /// The command that runs only this test; empty if there is none.
    var command: [String] {
        #if os(Linux)
            selection.isEmpty ? [] : CommandLine.arguments.prefix(1) + selection
        #else
            []  // A test bundle is not a program.
        #endif
    }
}
