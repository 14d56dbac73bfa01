import Scheduler0API
import Scheduler0Client
import SocketTesting
import TestTraits
import Testing

/// Servers that are none, and URLs that lead nowhere: an error in plain words, in time.
@Suite(.alone) struct BadServerTests {
    private func error(_ url: String, timeout: Duration = .seconds(5)) async throws -> Scheduler0Error? {
        let client = try Scheduler0(baseURL: url, authentication: .key("a", secret: "b"), account: 1, timeout: timeout)
        return await #expect(throws: Scheduler0Error.self) { try await client.getHealth() }
    }

    @Test(.timeLimit(.minutes(1))) func anAnswerThatNeverEndsIsGivenUp() async throws {
        let head = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 100000\r\n\r\n"
        for ending in [[], [ScriptedServer.Step.drip]] {
            try await ScriptedServer.start([[.send(head)] + ending]).use { url, _ in
                let limit = Duration.milliseconds(200)
                let error = try await error(url, timeout: limit)
                #expect(error == .timedOut(after: limit))
            }
        }
    }

    @Test(arguments: [
        ("SSH-2.0-OpenSSH_9.2\r\n", "it does not speak HTTP/1.1"),
        ("", "the connection was closed before the answer was complete"),
        (
            "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{}",
            "the connection was closed before the answer was complete"
        ),
    ]) func anInvalidResponseGivesAReadableError(bytes: String, words: String) async throws {
        try await ScriptedServer.start([[.send(bytes), .close]]).use { url, _ in
            let description = try await error(url)?.description ?? ""
            #expect(description.hasPrefix("no response: \(words)"), "\(description)")
        }
    }

    @Test(arguments: [
        ("", true), ("\n", true), ("{}", true), (#"{"success":true}"#, true), (#"{"data":null}"#, true),
        (#"{"success":false}"#, false), (#"{"success":false,"data":"no"}"#, false), ("<html>Sign in</html>", false),
        (#"{"message":"Sign in"}"#, false), (#"{"success":tr"#, false),
    ]) func aCallWithoutAResultReadsTheBody(body: String, succeeds: Bool) async throws {
        let client = try client(ScriptedTransport([.init(status: 200, json: body)]))
        let result: Void? = try? await client.deleteJob(1, deletedBy: "me")
        #expect((result != nil) == succeeds)
    }

    @Test func aServerWithoutTLSGivesAReadableError() async throws {
        let response = "HTTP/1.1 400 Bad Request\r\n\r\n"
        try await ScriptedServer.start([[.send(response), .close]], on: .anyBytes).use { url, _ in
            let description = try await error("https\(url.dropFirst(4))")?.description
            #expect(description == "no response: it does not speak TLS")
        }
    }

    @Test(arguments: [
        "", "foo", "ftp://a", "http://", "http:///x", "http://:80", "http://127.0.0.1:65536", "http://127.0.0.1:0",
        "http://[::1", "http://a b", "http://a?x=1", "http://a#b",
    ]) func anInvalidBaseURLIsRejected(text: String) {
        #expect(throws: Scheduler0Error.invalidBaseURL(text)) { try Scheduler0(baseURL: text) }
    }

    @Test(arguments: [
        "http://127.0.0.1", "https://scheduler0.example:8443/base/", "http://[::1]:7070", "HTTP://a:65535",
    ]) func aValidBaseURLIsAccepted(text: String) throws {
        #expect(try Scheduler0(baseURL: text).baseURL.hasPrefix("http"))
    }

    @Test func aRedirectToAnInvalidPortIsNotFollowed() async throws {
        for place in ["http://a:99999/api/v1/jobs", "http://a:99999/api/v1/jobs?x=1"] {
            let transport = ScriptedTransport([
                .init(status: 302, json: "", headers: [HeaderField("Location", place)])
            ])
            let client = try client(transport)
            await #expect(throws: Scheduler0Error.redirected(to: place)) { try await client.createJobs([]) }
            #expect(transport.requests.count == 1)
        }
    }

    @Test(arguments: [#"{"total":5,"items":[{"id":1}]}"#, #"{"total":5,"offset":4,"jobs":null}"#, #"{"id":1}"#])
    func aPageWithoutItsRowsIsAnError(data: String) async throws {
        let client = try client(ScriptedTransport([.init(status: 200, json: #"{"data":\#(data)}"#)]))
        let error = await #expect(throws: Scheduler0Error.self) { try await client.jobs().collected() }
        #expect(error?.description.hasPrefix("200, but /data has no jobs") == true)
    }

    @Test(arguments: [
        "{}", #"{"limit":10,"new":1}"#, #"{"total":0,"executors":null}"#, #"{"total":5,"offset":5,"limit":10}"#,
        #"{"total":5,"limit":0,"executors":[]}"#,
    ]) func anEmptyPageNeedsNoRows(data: String) async throws {
        let client = try client(ScriptedTransport([.init(status: 200, json: #"{"data":\#(data)}"#)]))
        #expect(try await client.listExecutors().items.isEmpty)
    }

    @Test(arguments: [(502, "502: the response has no message"), (200, "200, but it is not JSON: it is empty")])
    func anEmptyBodyIsDescribed(status: Int, description: String) async throws {
        let client = try client(ScriptedTransport([.init(status: status, json: "")]))
        let error = await #expect(throws: Scheduler0Error.self) { try await client.getJob(1) }
        #expect(error?.description == description)
    }
}
