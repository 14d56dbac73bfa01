import Scheduler0MockUserInput
import Testing
import WireJSON

struct FileTests {
    private func file(_ bytes: some Sequence<UInt8>) -> InputFile {
        InputFile(bytes: Array(bytes), name: "f", kind: .seed)
    }

    private func message(_ bytes: some Sequence<UInt8>) -> String {
        do { return try file(bytes).json().text } catch { return error.description }
    }

    @Test(arguments: ["{\"a\":\r\n\"ü🙂\"}", "a: ü🙂\r\n"])
    func utf8AndUTF16AreReadWithABOM(_ text: String) throws {
        let mark = "\u{FEFF}"
        let units: [[UInt8]] = (mark + text).utf16.map { [UInt8($0 >> 8), UInt8($0 & 255)] }
        let forms: [[UInt8]] = [Array((mark + text).utf8), Array(units.joined()), units.flatMap { $0.reversed() }]
        for bytes in forms { #expect(try file(bytes).json() == ["a": "ü🙂"]) }
    }

    @Test func anInvalidEncodingIsReportedWithLineAndColumn() {
        #expect(message([0x7B, 0x0A, 0x22, 0xFC, 0x22]).hasPrefix("f: line 2, column 2: byte 0xFC is not UTF-8"))
        #expect(message([0xFF, 0xFE, 0x61, 0, 0, 0xD8, 0x61, 0]).hasPrefix("f: invalid UTF-16"))
        #expect(message([0x61, 0, 0x3A, 0]).hasPrefix("f: line 1, column 2: byte 0x0 is not UTF-8"))
        #expect(message([0xFF, 0xFE, 0x61, 0, 0x61]).hasPrefix("f: invalid UTF-16"))
    }

    @Test(arguments: [
        (" \n", "empty"), ("{\r\n\"ü\":1,}", "line 2, column 7: not JSON: trailing comma"),
        ("// a\n{}", "line 1, column 1: not JSON: comments"), ("{“a”:1}", "invalid character U+201C"),
        (#"[{"a":1,"\u0061":2}]"#, "line 1, column 9: duplicate key"),
        ("a: 1\na: 2", "line 2, column 1: duplicate key"),
        ("a: 1\n---\nb: 2", "line 3, column 1: a second YAML document"), ("spec: * * * * *", "quote values"),
        ("a: &a [*a]", "no complete anchor"), ("a: !include b", "tag !include"), ("# a", "empty"),
    ])
    func aMalformedFileIsExplained(_ text: String, _ expected: String) {
        #expect(message(text.utf8).contains(expected))
    }

    @Test func yamlScalarsAndMergeKeysBecomeJSON() {
        let text = "a: &a {x: 1, y: no}\n200: {x: '2', <<: *a}\nc: [~, 1.5, true, 2026-01-01, !!str 7, 1.0.0]\n---\n"
        #expect(
            message(text.utf8)
                == #"{"a":{"x":1,"y":"no"},"200":{"x":"2","y":"no"},"c":[null,1.5,true,"2026-01-01","7","1.0.0"]}"#)
    }

    @Test func flowStyleIsRecognizedByTheFileName() throws {
        #expect(try InputFile(bytes: Array("{a: [b]}".utf8), name: "f.yml", kind: .seed).json() == ["a": ["b"]])
    }

    @Test func expansionAndNestingAreLimited() {
        let doubling = "a: &0 x\n" + (1...60).map { "a\($0): &\($0) [*\($0 - 1), *\($0 - 1)]\n" }.joined()
        #expect(message(doubling.utf8).contains("limit of 16 MiB"))
        let chain = "a: &0 x\n" + (1...600).map { "a\($0): &\($0) [*\($0 - 1)]\n" }.joined()
        let brackets = String(repeating: "[", count: 100_000)
        for text in [chain, brackets, "a: " + brackets] { #expect(message(text.utf8).contains("deeper than 512")) }
    }

    @Test(arguments: ["{\"a\": [1,\n {\"b\":\n     2}]}", "a:\n- 1\n- b: 2\nc: 3"])
    func aPointerHasALine(_ text: String) { #expect(file(text.utf8).place(of: "/a/1/b/x") == "line 3, column 6") }
}
