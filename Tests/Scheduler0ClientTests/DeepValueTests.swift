import Foundation
import Scheduler0API
import Testing
import WireJSON

/// `.ci/swift-test` gives these tests the 512 KiB of stack that they have on macOS.
@Suite struct DeepValueTests {
    @Test(arguments: [("[", "]"), (#"{"a":"#, "}")])
    func theDeepestValueIsReadComparedAndWritten(opening: String, closing: String) throws {
        func text(_ inner: String) -> String {
            String(repeating: opening, count: 512) + inner + String(repeating: closing, count: 512)
        }
        let value = try JSON.parse(text("1"))
        #expect(value.text == text("1"))
        #expect(try value != JSON.parse(text("2")))
        #expect(try Set([value, JSON.parse(value.prettyPrinted())]).count == 1)
        let inner = try #require(value[0] ?? value["a"])
        #expect(try JSONDecoder().decode(JSON.self, from: JSONEncoder().encode(inner)) == inner)
        #expect(throws: JSONError.self) { try JSON.parse(text("[]")) }
    }
}
