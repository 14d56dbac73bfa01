import ContractReport
import Testing
import WireJSON

struct PlainTextTests {
    @Test func textFromOutsideStaysOnItsLine() {
        #expect(PlainText.oneLine("GET /a b 200") == "GET /a b 200")
        #expect(PlainText.oneLine("a\nb\r\u{1b}[31m\u{7f}é") == #"a\u{a}b\u{d}\u{1b}[31m\u{7f}é"#)
    }

    @Test(arguments: [
        ("a\n\tb é 日本 ## a::b::c", "a\n\tb é 日本 ## a::b::c"), ("::1 is loopback\n::", "::1 is loopback\n::"),
        ("\u{1b}[31m\u{9b}2J\r\u{202e}", #"\u001b[31m\u009b2J\u000d\u202e"#),
        ("::error::a\n \t::add-mask::b", "\\u003a:error::a\n \t\\u003a:add-mask::b"),
        ("a ##[error] ###vso[b] ##teamcity[c]", #"a \u0023#[error] #\u0023#vso[b] \u0023#teamcity[c]"#),
    ])
    func printedTextIsNoCommand(_ text: String, _ printed: String) {
        #expect(PlainText.printable(text) == printed)
        #expect(PlainText.printable(printed) == printed)
    }

    @Test func onlyColoursAreKept() {
        let text = PlainText.printable("\u{1b}[31ma\u{1b}[0m\u{1b}[8m\u{1b}]0;title", keepingColours: true)
        #expect(text == "\u{1b}[31ma\u{1b}[0m\\u001b[8m\\u001b]0;title")
    }

    @Test func printedJSONKeepsItsMeaning() throws {
        let json: JSON = ["::a::": "\\##[error]\u{1b}\u{85}👩\u{200d}💻\n::error::"]
        #expect(try JSON.parse(PlainText.printable(json.prettyPrinted())) == json)
    }
}
