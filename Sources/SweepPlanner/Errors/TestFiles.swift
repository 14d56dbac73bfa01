/// Tells the frames of tests from those of the application.
extension RaisedError.Frame {
    private static let testFolders: Set<Substring> = ["test", "tests", "__tests__", "__mocks__"]

    /// A name counts only where no application would use it. `cron-spec.js` is a test only if it was collected.
    var isInTestFile: Bool {
        if let role { return role != .application }
        let path = file.split(separator: "/")
        let infix = path.last?.split(separator: ".").dropFirst().dropLast().last
        return isCollected == true || file.hasSuffix("_test.go") || infix == "test" || infix == "spec"
            || path.dropLast().contains(where: Self.testFolders.contains)
    }

    var isTestCode: Bool { isInTestFile && role != .applicationAmongTests }
}

extension RaisedError {
    private static let mockModules = ["unittest.mock", "mock.mock"]

    /// Whether the application called into a test file or a mock, and the error arose there.
    var isFromFake: Bool {
        Self.mockModules.contains(module ?? "")
            || frames.last?.isInTestFile == true && frames.contains { !$0.isInTestFile }
    }

    /// The last lines of the application, outermost first. If it is written among the tests, all frames count.
    var applicationLines: String? {
        let own = frames.filter { !$0.isInTestFile }
        let lines = (own.isEmpty ? frames : own).suffix(6).map(\.location)
        return lines.isEmpty ? nil : lines.joined(separator: " via ")
    }
}
