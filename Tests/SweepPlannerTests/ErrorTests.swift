import Foundation
import Testing

@testable import SweepPlanner

/// From what a package says of an error to what it means.
@Suite struct ErrorTests {
    private static let keyError = "builtins.KeyError builtins.LookupError"

    /// - Parameter frames: Files, outermost first. `:ROLE` gives a role, and `:collected` marks a collected file.
    private func error(_ types: String, _ frames: String, _ origin: String = "operation") -> RaisedError {
        let frames = frames.split(separator: " ").map { word in
            let parts = word.split(separator: ":").map(String.init)
            return RaisedError.Frame(
                file: parts[0], line: 1, isCollected: parts.last == "collected", role: .init(rawValue: parts.last ?? "")
            )
        }
        return RaisedError(
            message: "", types: types.split(separator: " ").map(String.init), frames: frames,
            origin: .init(rawValue: origin))
    }

    @Test(
        arguments: [
            (keyError, "app.py:application", "jobs_test.py:test"), ("runtime.Error", "app.go", "app_test.go"),
            ("TypeError", "app.js", "app.test.js"),
        ],
        [
            ("APP", "operation", ErrorRule.programmingError), ("TEST APP", "call", .programmingError),
            ("TEST TEST", "operation", .programmingError), ("APP TEST APP", "operation", .programmingError),
            ("APP TEST", "operation", .fromFake), ("APP TEST TEST", "operation", .fromFake),
            ("APP", "raise", .raisedOnPurpose), ("APP", "", .originUnknown), ("", "operation", .outsideApplication),
        ])
    func aStackMeansTheSameInEveryLanguage(_ language: (String, String, String), _ row: (String, String, ErrorRule)) {
        let frames = row.0.replacing("APP", with: language.1).replacing("TEST", with: language.2)
        #expect(ErrorRule(error(language.0, frames, row.1)) == row.2)
    }

    @Test(arguments: [
        ("shop.models.DoesNotExist", ErrorRule.missingRecord), ("builtins.ZeroDivisionError", .programmingError),
        ("pydantic.ValidationError builtins.ValueError", .librarySubclass), ("ReferenceError", .programmingError),
        ("builtins.FileExistsError builtins.OSError", .otherType), ("shop.NotATypeError", .otherType),
    ])
    func onlySomeTypesPointToAMistake(_ types: String, _ rule: ErrorRule) {
        #expect(ErrorRule(error(types, "app.py", "call")) == rule)
    }

    @Test(arguments: [
        ("x.spec.mjs", true), ("src/x.test.js", true), ("test/fakes.js", true), ("src/__mocks__/db.js", true),
        ("src/cron-spec.js", false), ("src/ab_test.js", false), ("src/spec.js", false), ("latest/x.js", false),
        ("plans-spec.js:collected", true), ("tests/sample/shop.py:application", false), ("fakes.py:test", true),
    ])
    func aFileIsATestByItsRoleItsRunnerOrAnUnambiguousName(_ frame: String, _ isTest: Bool) {
        #expect(error("", frame).stack.map(\.isInTestFile) == [isTest])
    }

    @Test(arguments: [
        (keyError, "t.py:test", "operation", TestFailure.Kind.test, false),
        (keyError, "t.py:test a.py:application", "operation", .application, true),
        (keyError, "t.py:test t.py:applicationAmongTests", "operation", .application, true),
        (keyError, "t.py:test a.py:application", "raise", .application, false),
        ("builtins.AssertionError", "a.py:application", "raise", .test, false),
        ("TypeError", "a.test.js a.js", "operation", .application, true),
        ("Error", "a.test.js helpers.js", "raise", .test, false),
    ])
    func aTestsFailureBelongsToItsLastFrame(
        _ types: String, _ frames: String, _ origin: String, _ kind: TestFailure.Kind, _ isCrash: Bool
    ) {
        let failure = TestFailure(ofTest: error(types, frames, origin))
        #expect(failure.kind == kind)
        #expect(failure.isCrash == isCrash)
    }

    @Test(arguments: [("builtins.AttributeError", TestFailure.Kind.errorHandler), (keyError, .application)])
    func aMisuseInAnExceptClauseIsAFailureOfErrorHandling(_ types: String, _ kind: TestFailure.Kind) {
        var error = error(types, "a.py:application")
        error.isWhileHandling = true
        #expect(TestFailure(ofTest: error).kind == kind)
    }

    @Test(arguments: ["call", "raise", "operation"])
    func onlyALibraryRefusesAValue(_ origin: String) {
        #expect(
            TestFailure(ofTest: error("builtins.ValueError", "t.py:test", origin)).isInvalidValue == (origin == "call"))
    }

    @Test func aMocksErrorOrAChosenStatusIsNoCrash() {
        var error = error(Self.keyError, "a.py:application", "call")
        #expect([true, false].map { TestFailure(ofHandler: error, hasStatus500: $0).isCrash } == [true, false])
        error.module = "unittest.mock"
        #expect(ErrorRule(error) == .fromFake)
    }

    @Test(arguments: [
        ("sqlite3.ProgrammingError", true), ("psycopg2.InterfaceError", true), (keyError, false),
        ("django.db.utils.IntegrityError django.db.utils.DatabaseError", false),
    ])
    func aDatabaseErrorThatIsNotAboutDataMayBeAThreadConflict(_ types: String, _ expected: Bool) {
        #expect(error(types, "").mayBeThreadConflict == expected)
    }

    @Test(arguments: [
        "{'message': 'm', 'kind': 'application', 'isCrash': true, 'location': 'a.js:3', 'isNoticedLate': true}",
        "{'message': 'm', 'types': ['TypeError'], 'frames': [{'file': 'a.js', 'line': 3}], 'origin': 'operation', "
            + "'isNoticedLate': true}",
    ])
    func bothFormsOfAFailureAreReadAndSurviveARoundTrip(_ json: String) throws {
        let read: TestFailure = try Script.decoded(json)
        let failure = try JSONDecoder().decode(TestFailure.self, from: JSONEncoder().encode(read))
        #expect((failure.kind, failure.text) == (.application, "a.js:3: m"))
        #expect(failure.isCrash == true && failure.isNoticedLate == true)
        #expect(failure.diagnosis?.rule == read.diagnosis?.rule)
    }
}
