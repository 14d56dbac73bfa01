/// One use of a world by a command, from its first call to its reset or end.
package struct WorldUse: Sendable {
    /// The description of a test that its package has sent to `PUT /__admin/test`.
    package struct Test: Sendable {
        package let name: String
        /// A command that runs only this test. It is empty if the test's package knows none.
        let command: [String]
        /// Arguments that select this test when they are appended to a command with the same first two words.
        let arguments: [String]
        /// The causes that this test accepts.
        package let accept: [String]

        package init(name: String, command: [String], arguments: [String], accept: [String]) {
            self.name = name
            self.command = command
            self.arguments = arguments
            self.accept = accept
        }

        /// Returns the commands that may run only this test, in the order in which to try them.
        package func alone(insteadOf swept: [String]) -> [[String]] {
            let extended = arguments.isEmpty || !swept.starts(with: command.prefix(2)) ? [] : swept + arguments
            return [extended, command].filter { !$0.isEmpty }
        }
    }

    package let world: String
    package let test: Test?
    package var trace = Trace()
    /// Whether the test failed, or nil if its package has not reported the result.
    package var hasFailed: Bool?

    package init(world: String, test: Test?) {
        self.world = world
        self.test = test
    }
}

/// Names one test of a command.
package enum TestSelector: Hashable, Sendable, CustomStringConvertible {
    case named(String)
    case world(WorldSelector)

    /// Returns a selector for each test of a run. A test without a name is selected by its world, and `otherRun` shows
    /// which parts of the worlds' names are random.
    package static func all(_ uses: [WorldUse], otherRun: [WorldUse]) -> [TestSelector] {
        let worlds = WorldSelector.all(uses.map(\.world), otherRun: otherRun.map(\.world))
        var seen: Set<TestSelector> = []
        return zip(uses, worlds).map { use, world in use.test.map { .named($0.name) } ?? .world(world) }
            .filter { seen.insert($0).inserted }
    }

    package func indices(in uses: [WorldUse]) -> [Int] {
        switch self {
        case .named(let name): uses.indices.filter { uses[$0].test?.name == name }
        case .world(let selector): selector.index(in: uses.map(\.world)).map { [$0] } ?? []
        }
    }

    package var description: String {
        switch self {
        case .named(let name): name
        case .world(let selector): "world \(selector)"
        }
    }
}
