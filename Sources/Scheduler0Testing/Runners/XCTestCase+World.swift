#if canImport(XCTest)
    public import XCTest

    extension XCTestCase {
        /// Runs `body` with a world of its own, which is deleted afterwards.
        ///
        /// If `body` throws or an assertion in it fails, the world's report is printed.
        ///
        /// - Throws: What `body` throws, or ``TestWorld/Failure`` if the world cannot be set up or a finding fails
        ///   the test.
        public func withWorld<Value>(
            _ options: TestWorld.Options = .init(), isolation: isolated (any Actor)? = #isolation,
            _ body: (TestWorld) async throws -> Value
        ) async throws -> Value {
            // The name is `Class.method` on Linux, and `-[Class method]` on macOS.
            let method = name.split { ". ]".contains($0) }.last ?? ""
            let test = "\(String(reflecting: type(of: self)))/\(method)"
            // XCTest counts failures from any thread, and this only reads the count.
            nonisolated(unsafe) let run = testRun
            let earlierFailures = run?.totalFailureCount
            let failure = FirstFailure {
                run?.totalFailureCount == earlierFailures ? nil : .init(message: "an XCTest assertion failed")
            }
            let world = try await TestWorld(beginning: TestIdentity(name: test, selection: [test]), options, failure)
            let result: Result<Value, any Error>
            do { result = .success(try await body(world)) } catch { result = .failure(error) }
            try await world.end(after: result)
            return try result.get()
        }
    }
#endif
