import MockServer
import SocketTesting
import Sockets
import TestTraits
import Testing
import WireJSON

@Suite("What a connection may cost", .alone)
struct WireLimitTests {
    /// A server with short limits. `idle` is the one that also runs before a test has sent anything.
    private func withImpatientServer(
        idle: Duration = .seconds(20), _ body: (RunningServer) async throws -> Void
    ) async throws {
        try await withServer(
            {
                $0.limits.head = .milliseconds(200)
                $0.limits.body = .milliseconds(200)
                $0.limits.idle = idle
                $0.limits.linger = .milliseconds(200)
            }, body: body)
    }

    /// Expects an error response in the API's envelope, and then the end of the connection.
    private func expectError(_ connection: RawConnection, _ status: Int, _ words: String) async throws {
        let response = try await connection.response()
        #expect(response.status == status)
        #expect(response.json?["success"] == false)
        #expect(response.json?["data"]?.stringValue?.contains(words) == true, "\(response.body)")
        #expect(response.header("Connection") == "close")
        try await connection.closedByServer()
    }

    @Test func aBodyOfEightMebibytesIsAccepted() async throws {
        try await withServer { server async throws in
            let body = "\"" + String(repeating: "x", count: (8 << 20) - 2) + "\""
            #expect(try await server.send("POST", "/__sink/big", body: body).status == 200)
        }
    }

    @Test func aLongerBodyIsRefusedBeforeItIsSent() async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send("POST /__sink/big HTTP/1.1\r\nHost: a\r\nContent-Length: 8388609\r\n\r\n")
            try await expectError(connection, 413, "8388608 bytes")
        }
    }

    @Test func aLongerBodyIsRefusedAlsoForAClientThatSendsItAllFirst() async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            let body = String(repeating: "x", count: 9 << 20)
            try await connection.send(request("POST", "/__sink/big", body: body))
            try await expectError(connection, 413, "8388608 bytes")
        }
    }

    @Test func aLongerChunkedBodyIsRefused() async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send("POST /__sink/big HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n")
            let chunk = "100000\r\n" + String(repeating: "x", count: 1 << 20) + "\r\n"
            for _ in 1...9 { try await connection.send(chunk) }
            try await expectError(connection, 413, "8388608 bytes")
        }
    }

    @Test(arguments: [
        "GET /\(String(repeating: "a", count: 40_000)) HTTP/1.1\r\nHost: a\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nX-Long: \(String(repeating: "a", count: 40_000))\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\n\(String(repeating: "a", count: 40_000)): 1\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\n"
            + String(repeating: "X-A: \(String(repeating: "b", count: 20_000))\r\n", count: 4),
        "GET / HTTP/1.1\r\nHost: a\r\n" + String(repeating: "X-A: b\r\n", count: 300) + "\r\n",
    ])
    func anOverlongHeadIsRefused(_ text: String) async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(text)
            try await expectError(connection, 431, "too long")
        }
    }

    @Test func headsWithinTheLimitsPass() async throws {
        try await withServer { server async throws in
            let long = "X-Long: \(String(repeating: "a", count: 30_000))\r\n"
            let many = String(repeating: "X-A: b\r\n", count: 150)
            #expect(try await server.send("GET", "/api/v1/healthcheck", headers: long).status == 200)
            #expect(try await server.send("GET", "/api/v1/healthcheck", headers: many).status == 200)
            let target = "/api/v1/healthcheck?q=\(String(repeating: "a", count: 30_000))"
            #expect(try await server.send("GET", target).status == 200)
        }
    }

    @Test(arguments: [
        "garbage\r\n\r\n",
        "\u{16}\u{3}\u{1}\u{2}\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nbroken header\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nContent-Length: ten\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nContent-Length: -1\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nContent-Length: 99999999999999999999999\r\n\r\n",
        "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
        "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n",
        "GET / HTTP/1.1\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n",
        "GET  HTTP/1.1\r\nHost: a\r\n\r\n",
        "G\u{0}T / HTTP/1.1\r\nHost: a\r\n\r\n",
        "brew /pot HTTP/1.1\r\nHost: a\r\n\r\n",
    ])
    func malformedHTTPGets400(_ text: String) async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(text)
            try await expectError(connection, 400, "malformed HTTP request")
        }
    }

    @Test func garbageBehindAGoodRequestIsRefusedAfterItsAnswer() async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send(request("GET", "/api/v1/healthcheck") + "garbage\r\n\r\n")
            #expect(try await connection.response().status == 200)
            try await expectError(connection, 400, "malformed HTTP request")
        }
    }

    @Test func otherVersionsOfHTTPAreRefused() async throws {
        try await withServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send("GET / HTTP/3.0\r\nHost: a\r\n\r\n")
            let response = try await connection.response()
            #expect([400, 505].contains(response.status))
            try await connection.closedByServer()
        }
    }

    @Test func unknownExpectationsAndCodingsAreRefused() async throws {
        try await withServer { server in
            let expecting = try await RawConnection.open(port: server.port)
            try await expecting.send(request("POST", "/__sink/a", headers: "Expect: miracles\r\n", body: "{}"))
            try await expectError(expecting, 417, "miracles")
        }
    }

    @Test func aDrippedHeadIsCutOff() async throws {
        try await withImpatientServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send("GET /api/v1/healthcheck HTTP/1.1\r\nHost: a\r\n")
            let dripping = Task {
                for _ in 1...200 {
                    try await connection.send("X-Drip: 1\r\n")
                    try await Task.sleep(for: .milliseconds(10))
                }
            }
            try await expectError(connection, 408, "headers did not arrive within 0.2 s")
            dripping.cancel()
        }
    }

    @Test func aDrippedBodyIsCutOff() async throws {
        try await withImpatientServer { server in
            let connection = try await RawConnection.open(port: server.port)
            try await connection.send("POST /__sink/a HTTP/1.1\r\nHost: a\r\nContent-Length: 100000\r\n\r\n")
            let dripping = Task {
                for _ in 1...200 {
                    try await connection.send("x")
                    try await Task.sleep(for: .milliseconds(10))
                }
            }
            try await expectError(connection, 408, "body did not arrive within 0.2 s")
            dripping.cancel()
        }
    }

    @Test func anIdleConnectionIsClosedWithoutAResponse() async throws {
        try await withImpatientServer(idle: .seconds(2)) { server in
            let fresh = try await RawConnection.open(port: server.port)
            let used = try await RawConnection.open(port: server.port)
            try await used.send(request("GET", "/api/v1/healthcheck"))
            #expect(try await used.response().status == 200)
            try await fresh.closedByServer()
            try await used.closedByServer()
            #expect(fresh.text.isEmpty)
            #expect(used.text.isEmpty)
        }
    }

    @Test func aSlowAnswerDoesNotCountAsIdle() async throws {
        try await withImpatientServer(idle: .seconds(2)) { server in
            try await server.slowDown(sink: "slow", by: "PT3S")
            #expect(try await server.send("POST", "/__sink/slow", body: "{}").status == 200)
        }
    }

    @Test func beyondTheLimitTheLongestIdleConnectionGivesWay() async throws {
        try await withServer {
            $0.limits.connections = 2
        } body: { server in
            var connections: [RawConnection] = []
            for index in 1...4 {
                // A connection that was used a moment ago is not closed, because its client may be about to reuse it.
                if index == 3 { try await Task.sleep(for: .milliseconds(1_100)) }
                connections.append(try await RawConnection.open(port: server.port))
                try await connections.last?.send(request("GET", "/api/v1/healthcheck"))
                #expect(try await connections.last?.response().status == 200)
            }
            try await connections[0].closedByServer()
            try await connections[1].closedByServer()
            #expect(!connections[2].isClosedByServer && !connections[3].isClosedByServer)
        }
    }

    /// A client that gets `Connection: close` sends its next request on a new connection.
    @Test func noRequestIsLostAtTheConnectionLimit() async throws {
        try await withServer {
            $0.limits.connections = 2
        } body: { server async throws in
            try await withThrowingTaskGroup(of: Void.self) { group async throws in
                for _ in 1...6 {
                    group.addTask { () async throws in
                        let client = HTTPClient()
                        for _ in 1...40 {
                            let request = HTTPClient.Request(
                                "POST", server.baseURL + "/__sink/a", body: Array("{}".utf8))
                            #expect(try await client.send(request, within: .seconds(60)).status == 200)
                        }
                    }
                }
                try await group.waitForAll()
            }
        }
    }

    @Test func whileAllAreBusyTheNextConnectionWaits() async throws {
        try await withServer {
            $0.limits.connections = 2
        } body: { server in
            try await server.slowDown(sink: "slow", by: "PT1S")
            let start = ContinuousClock.now
            var busy: [RawConnection] = []
            // The listener accepts one or two connections beyond the limit before it notices that all are busy.
            for _ in 1...5 {
                busy.append(try await RawConnection.open(port: server.port))
                try await busy.last?.send(request("POST", "/__sink/slow", body: "{}"))
            }
            try await Task.sleep(for: .milliseconds(200))
            let next = try await RawConnection.open(port: server.port)
            try await next.send(request("GET", "/api/v1/healthcheck"))
            #expect(try await next.response().status == 200)
            #expect(ContinuousClock.now - start >= .seconds(1))
            for connection in busy { #expect(try await connection.response().status == 200) }
        }
    }
}
