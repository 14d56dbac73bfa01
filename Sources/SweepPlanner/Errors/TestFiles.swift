/// Classifies stack frames as test code or application code.
extension RaisedError.Frame {
    private static let testFolders: Set<Substring> = ["test", "tests", "__tests__", "__mocks__"]

    /// Whether the frame is in a test file. Without a role, the path decides, using only patterns that no application
    /// would use. For example, `cron-spec.js` counts as a test only if the runner collected it.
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
            || stack.last?.isInTestFile == true && stack.contains { !$0.isInTestFile }
    }

    /// The application's six innermost lines, listed from the outside in. If every frame is in a test file, the
    /// application is assumed to be defined there, and all frames count.
    var applicationLines: String? {
        let own = stack.filter { !$0.isInTestFile }
        let lines = (own.isEmpty ? stack : own).suffix(6).map(\.location)
        return lines.isEmpty ? nil : lines.joined(separator: " via ")
    }
}
