import ContractReport
import Foundation
import Testing

/// A curl line says to a shell what was sent.
struct CurlLineTests {
    /// The arguments that a shell makes of a command, `curl` itself being one that prints them and its input.
    private func arguments(_ command: String, shell: String = "/bin/bash") throws -> [String] {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: shell)
        let curl = #"curl() { printf '%s\0' "$@"; case "$*" in *"--data-binary @-"*) cat;; esac; }"#
        process.arguments = ["-c", "\(curl)\n\(command)"]
        process.environment = [
            "PATH": "/usr/bin:/bin", "SCHEDULER0_API_KEY": "k", "SCHEDULER0_API_SECRET": "s",
            "SCHEDULER0_USERNAME": "u", "SCHEDULER0_PASSWORD": "p",
        ]
        let output = Pipe()
        process.standardOutput = output
        try process.run()
        let bytes = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return String(decoding: bytes, as: UTF8.self).split(separator: "\0", omittingEmptySubsequences: false)
            .map(String.init)
    }

    private func line(_ body: String, status: Int = 400, _ headers: [RecordedExchange.Field] = []) -> String {
        CurlLine(
            RecordedExchange(
                method: "POST", url: "http://h/api/v1/jobs", requestHeaders: headers,
                requestBody: .whole(Array(body.utf8)), status: status)
        ).text
    }

    @Test(arguments: [
        #"{"spec":"it's 7 o'clock"}"#, "{\n\t\"a\": \"\\u0000\"}", "ünï 漢字 🙂", "$HOME `id` \\ !",
        #"{"data":""# + String(repeating: "x", count: 3_073) + #"","spec":"@daily"}"#,
        "[" + (0..<40).map { #"{"projectId":\#($0),"spec":"@daily","timezone":"UTC"}"# }.joined(separator: ",") + "]",
    ])
    func aBodyArrivesAsItWas(_ body: String) throws {
        let command = line(body, [.init("Content-Type", "application/json")])
        #expect(try arguments(command).dropLast().last == body)
        #expect(command.split(separator: "\n").allSatisfy { $0.count < 300 })
    }

    @Test func aGETWithABodyStaysAGET() {
        let exchange = RecordedExchange(method: "GET", url: "http://h/", requestBody: .whole([0x31]), status: 200)
        #expect(CurlLine(exchange).text.hasPrefix("curl -i -X GET "))
    }

    @Test(arguments: ["/bin/sh", "/bin/bash"])
    func anyTextPassesThroughAShellByteForByte(_ shell: String) throws {
        let parts = [
            "'", "'\u{301}", "\u{600}'", "'\u{200D}", "\u{FE0F}", "\"", "\\", "\\c", "$(echo RAN)", "`echo RAN`",
            "$PATH",
            "\n", "\r\n", "\t", "\u{1B}", "\u{202E}", "!", "%s", " ", ";", ")", "#", "*", "7", "🙂", "\u{212A}",
            String(repeating: "K", count: 70), String(repeating: "n", count: 70),
        ]
        var state: UInt64 = 1
        for length in 0..<120 {
            let text = (0...length % 24).map { _ in
                state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                return parts[Int(state >> 33) % parts.count]
            }.joined()
            let command = line(text, [.init("X-Note", text + ".")])
            let words = try arguments(command, shell: shell).map { Array($0.utf8) }
            #expect(words.contains(Array("X-Note: \(text).".utf8)), "\(command)")
            #expect(words.last { !$0.isEmpty } == Array(text.utf8), "\(command)")
        }
    }

    @Test func aBodyTooLargeForAnArgumentIsPiped() throws {
        let body = #"{"data":""# + String(repeating: "x", count: 200_000) + #""}"#
        let command = line(body)
        #expect(command.count < 300)
        #expect(try arguments(command).last == body)
    }

    @Test func aSecretNextToACombiningMarkIsMasked() {
        let exchange = RecordedExchange(method: "GET", url: "http://me:hush\u{600}@h/?token=\u{301}hush", status: 400)
        #expect(CurlLine(exchange).text == "curl -i 'http://***@h/?token=***'")
    }

    @Test func credentialsComeFromTheEnvironment() throws {
        let headers: [RecordedExchange.Field] = [.init("X-API-Key", "hush"), .init("X-Secret-Key", "hush")]
        #expect(try arguments(line("{}", headers)).contains("X-Secret-Key: s"))
        #expect(try arguments(line("{}", status: 401, headers)).contains("X-Secret-Key: ***"), "wrong ones stay wrong")
        let basic = try arguments(line("{}", [.init("Authorization", "Basic aHVzaA==")]))
        #expect(basic.contains("u:p"))
    }

    private func line(_ body: String, _ headers: [RecordedExchange.Field]) -> String {
        line(body, status: 400, headers)
    }
}
