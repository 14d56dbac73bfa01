import Foundation
import HTTPSyntax
import NIOCore
import NIOPosix
import SocketTesting
import Sockets
import TestTraits
import Testing

@Suite(.alone) struct HTTPClientTests {
    private static let ok = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
    private static let longHead = "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n"

    private func send(
        _ request: HTTPClient.Request, by client: HTTPClient = HTTPClient(), within limit: Duration = .seconds(5)
    ) async throws -> String {
        let answer = try await client.send(request, within: limit)
        return "\(answer.status) \(String(decoding: answer.body, as: UTF8.self))"
    }

    /// Many servers close a connection just when the next request is on its way.
    @Test(arguments: ["POST", "PUT", "PATCH", "DELETE"])
    func onlyAReadIsSentAgainWhenItsConnectionCloses(write: String) async throws {
        try await ScriptedServer.start(responses: [Self.ok, "", Self.ok, ""]).use { url, server async throws in
            let client = HTTPClient()
            #expect(try await send(.init("GET", url), by: client) == "200 ok")
            #expect(try await send(.init("GET", url), by: client) == "200 ok")
            #expect(server.connectionCount == 2)
            await #expect(
                throws: HTTPClient.Failure.unanswered("the connection was closed before the answer was complete")
            ) { try await client.send(.init(write, url), within: .seconds(5)) }
            #expect(server.requests.count == 4)
        }
    }

    @Test func onlyA408ThatClosesAReusedConnectionRepeatsTheRead() async throws {
        let open = "HTTP/1.1 408 Request Timeout\r\nContent-Length: 4\r\n\r\nopen"
        let idle = "HTTP/1.1 408 Request Time-out\r\nConnection: close\r\nContent-Length: 4\r\n\r\nidle"
        let responses = [Self.ok, idle, Self.ok, open, idle]
        try await ScriptedServer.start(responses: responses).use { url, server async throws in
            let client = HTTPClient()
            for expected in ["200 ok", "200 ok", "408 open", "408 idle"] {
                #expect(try await send(.init("GET", url), by: client) == expected)
            }
            #expect(server.requests.count == 6)
        }
    }

    @Test func aHeaderWithALineBreakIsNamedWithoutItsValue() async throws {
        try await ScriptedServer.start(responses: [Self.ok]).use { url, _ async throws in
            let reason = "the request was not sent, because the header X-Key has a line break or a NUL character"
            await #expect(throws: HTTPClient.Failure.unanswered(reason)) {
                try await send(.init("GET", url, headers: [("X-Key", "secret\n")]))
            }
        }
    }

    /// The end of a connection's idle time and the next request may be due at the same moment.
    @Test func aRequestIsNotLostWhenItsConnectionWasIdleForLong() async throws {
        try await ScriptedServer.start(responses: [Self.ok]).use { url, _ async throws in
            let client = HTTPClient()
            #expect(try await send(.init("GET", url), by: client) == "200 ok")
            try await Task.sleep(for: .milliseconds(900))
            // The threads of the connections are busy until both are due.
            for eventLoop in MultiThreadedEventLoopGroup.singleton.makeIterator() {
                eventLoop.execute { usleep(200_000) }
            }
            // So that the request is not among what they have taken up already.
            try await Task.sleep(for: .milliseconds(20))
            #expect(try await client.send(.init("GET", url), within: .seconds(5)).repeatedAfter == nil)
        }
    }

    @Test func interimAnswersArePassedOver() async throws {
        let hints = "HTTP/1.1 103 Early Hints\r\nLink: <a>\r\n\r\n"
        try await ScriptedServer.start(responses: [hints + Self.ok]).use { url, _ async throws in
            #expect(try await send(.init("GET", url)) == "200 ok")
        }
    }

    @Test func aHeadHasNoBodyToWaitFor() async throws {
        try await ScriptedServer.start(responses: [Self.longHead]).use { url, _ async throws in
            #expect(try await send(.init("HEAD", url)) == "200 ")
        }
    }

    @Test func aPartialReadStopsAtItsSizeOrTimeLimit() async throws {
        try await ScriptedServer.start(responses: [Self.longHead + "part"]).use { url, _ async throws in
            for reading in [
                HTTPClient.Reading.beginning(limitBytes: 100, within: .milliseconds(100)),
                .beginning(limitBytes: 3, within: .seconds(60)),
            ] {
                let body = try await send(.init("GET", url, reading: reading))
                #expect(["200 part", "200 par"].contains(body))
            }
            await #expect(throws: HTTPClient.Failure.timedOut) {
                try await HTTPClient().send(.init("GET", url), within: .milliseconds(100))
            }
            await #expect(throws: HTTPClient.Failure.unanswered("the answer is larger than 3 bytes")) {
                try await HTTPClient().send(.init("GET", url, reading: .whole(limitBytes: 3)), within: .seconds(5))
            }
        }
    }

    @Test func aCancelledCallEndsAtOnce() async throws {
        try await ScriptedServer.start(responses: [Self.longHead]).use { url, _ async throws in
            let call = Task { try await HTTPClient().send(.init("GET", url), within: .seconds(60)) }
            try await Task.sleep(for: .milliseconds(50))
            call.cancel()
            await #expect(throws: HTTPClient.Failure.cancelled) { try await call.value }
        }
    }

    @Test func aCancelledTaskSendsNothing() async throws {
        try await ScriptedServer.start(responses: [Self.ok]).use { url, server async throws in
            let client = HTTPClient()
            _ = try await send(.init("GET", url), by: client)
            let call = Task {
                withUnsafeCurrentTask { $0?.cancel() }
                return try await send(.init("GET", url), by: client)
            }
            await #expect(throws: HTTPClient.Failure.cancelled) { try await call.value }
            _ = try await send(.init("GET", url), by: client)
            #expect(server.requests.count == 2)
        }
    }

    @Test func lineBreaksCannotInjectHeaders() async throws {
        try await ScriptedServer.start(responses: [Self.ok]).use { url, server async throws in
            for request in [
                HTTPClient.Request("GET / HTTP/1.1\r\nX: y", url), .init("GET", url, headers: [("X", "a\r\nY: b")]),
                .init("GET", url, headers: [("X: a\r\nY", "b")]),
            ] {
                await #expect(throws: HTTPClient.Failure.self) {
                    try await HTTPClient().send(request, within: .seconds(5))
                }
            }
            _ = try await send(.init("GET", url + "/a b\r\nX: y?c=\u{e9}"))
            #expect(server.requests.first?.split(separator: "\r\n").count == 3)
        }
    }

    @Test func aCertificateIsTrustedWhenItsRootIs() async throws {
        let roots = FileManager.default.temporaryDirectory.appendingPathComponent("roots-\(UUID().uuidString).pem").path
        try Data(TestCertificate.pem.utf8).write(to: URL(fileURLWithPath: roots))
        defer { try? FileManager.default.removeItem(atPath: roots) }
        try await ScriptedServer.start(responses: [Self.ok], usesTLS: true).use { url, _ async throws in
            #expect(try await send(.init("GET", url), by: HTTPClient(Dialer(trusting: roots))) == "200 ok")
            let words = "its certificate is not trusted, or not for this name"
            await #expect(throws: HTTPClient.Failure.unanswered(words)) {
                try await HTTPClient().send(.init("GET", url), within: .seconds(5))
            }
            let byAddress = url.replacingOccurrences(of: "localhost", with: "127.0.0.1")
            let mismatch = "its certificate has no subject alternative name (SAN) for 127.0.0.1"
            await #expect(throws: HTTPClient.Failure.unanswered(mismatch)) {
                try await HTTPClient(Dialer(trusting: roots)).send(.init("GET", byAddress), within: .seconds(5))
            }
        }
    }

    /// Folders as `openssl rehash` leaves them: each certificate under a name made from its subject.
    @Test(arguments: [
        ("SSL_CERT_FILE", "roots.pem", "/roots.pem", true), ("SSL_CERT_DIR", "0a1b2c3d.0", "", true),
        ("SSL_CERT_DIR", "roots.pem", "", false),
    ])
    func theVariablesOfOpenSSLAreRespected(
        _ name: String, _ file: String, _ path: String, _ isTrusted: Bool
    ) async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("roots-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try Data(TestCertificate.pem.utf8).write(to: folder.appendingPathComponent(file))
        let client = HTTPClient(Dialer(environment: [name: folder.path + path]))
        try await ScriptedServer.start(responses: [Self.ok], usesTLS: true).use { url, _ async throws in
            let answer = try? await send(.init("GET", url), by: client)
            #expect(answer == (isTrusted ? "200 ok" : nil))
        }
    }
}

struct HTTPAddressTests {
    @Test(arguments: [
        ("http://a", "a", "/"), ("HTTP://a:80/b?c=d#e", "a", "/b?c=d"), ("https://a:80?x", "a:80", "/?x"),
        ("http://[::1]:81/", "[::1]:81", "/"), ("http://me:pass@a/b", "a", "/b"),
        ("http://a/b?ids[]=1&to=a%40b.c", "a", "/b?ids[]=1&to=a%40b.c"), ("http://a/?\u{301}", "a", "/?%CC%81"),
        ("http://a/%2F é|5%?q=%26 {é}%", "a", "/%2F%20%C3%A9%7C5%25?q=%26%20{%C3%A9}%"),
    ])
    func anAddressIsRead(_ url: String, _ authority: String, _ target: String) throws {
        let address = try #require(HTTPAddress(url))
        #expect(address.server.authority == authority)
        #expect(address.target == target)
    }

    /// The examples of RFC 3986, 5.4.
    @Test(arguments: [
        ("g", "a/b/c/g"), ("./g", "a/b/c/g"), ("g/", "a/b/c/g/"), ("/g", "a/g"), ("//g", "g/"), ("?y", "a/b/c/d;p?y"),
        ("#s", "a/b/c/d;p?q"), (".", "a/b/c/"), ("..", "a/b/"), ("../..", "a/"), ("../../../g", "a/g"),
        ("g/../h", "a/b/c/h"), ("g?y/../x", "a/b/c/g?y/../x"), ("..g", "a/b/c/..g"),
    ])
    func aReferenceIsResolved(_ reference: String, _ expected: String) {
        let url = URLParts("http://a/b/c/d;p?q").resolving(reference)
        #expect(url.origin + url.target == "http://\(expected)")
    }

    @Test(arguments: ["", "a", "ftp://a", "http://", "http:///b", "http://a:0", "http://a:65536", "/b"])
    func anInvalidURLHasNoAddress(_ url: String) { #expect(HTTPAddress(url) == nil) }
}
