import CivilTime
import Foundation
import MockCore
import SocketTesting
import Sockets
import Synchronization
import TestTraits
import Testing

@testable import MockServer

@Suite("Answers that come in pieces", .alone)
struct ProducedAnswerTests {
    private static func produced(_ produce: @escaping HTTPResponse.Producer) -> HTTPResponse {
        HTTPResponse(status: 200, encoded: .produced(length: nil, by: produce))
    }

    private static let threePieces = produced { write in
        for piece in ["one", "two", "three"] { try await write(Array(piece.utf8)) }
    }

    @Test func aStreamedResponseIsChunked() async throws {
        try await withResponder { _ in
            Self.threePieces
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            for _ in 1...2 { try await connection.send(request("GET", "/")) }
            let whole = "Transfer-Encoding: chunked\r\n\r\n3\r\none\r\n3\r\ntwo\r\n5\r\nthree\r\n0\r\n\r\n"
            try await eventually("two answers; so far: \(connection.text)") {
                connection.text.lowercased().components(separatedBy: whole.lowercased()).count == 3 ? () : nil
            }
        }
    }

    @Test func anHTTP10StreamEndsByClosingTheConnection() async throws {
        try await withResponder { _ in
            Self.threePieces
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.send("GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n")
            try await connection.closedByServer()
            #expect(connection.text.hasSuffix("\r\n\r\nonetwothree"))
            #expect(!connection.text.lowercased().contains("chunked"))
        }
    }

    @Test func aHeadHasNoBody() async throws {
        try await withResponder { _ in
            Self.threePieces
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.send(request("HEAD", "/") + request("HEAD", "/"))
            try await eventually("two heads") {
                connection.text.components(separatedBy: "\r\n\r\n").count == 3 ? () : nil
            }
            #expect(!connection.text.contains("one"))
        }
    }

    @Test func aProducerIsNoFasterThanItsClient() async throws {
        let pieces = Atomic(0)
        let total = 2_000
        try await withResponder { _ in
            Self.produced { write in
                for _ in 0..<total {
                    try await write(Array(repeating: 65, count: 64 << 10))
                    pieces.add(1, ordering: .relaxed)
                }
            }
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.setReading(false)
            try await connection.send(request("GET", "/"))
            try await Task.sleep(for: .milliseconds(500))
            // The producer gets only as far as the sockets' buffers allow.
            #expect(pieces.load(ordering: .relaxed) < total / 2)
            try await connection.setReading(true)
            try await eventually("all of it", within: .seconds(30)) {
                pieces.load(ordering: .relaxed) == total ? () : nil
            }
        }
    }

    @Test func aProducerIsCancelledWhenItsClientDisconnects() async throws {
        let hasEnded = Atomic(false)
        try await withResponder { _ in
            Self.produced { write in
                defer { hasEnded.store(true, ordering: .relaxed) }
                try await write(Array("begun".utf8))
                try await Task.sleep(for: .seconds(60))
            }
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.send(request("GET", "/"))
            try await eventually("the beginning") { connection.text.contains("begun") ? () : nil }
            await connection.close()
            try await eventually("the producer to be cancelled") { hasEnded.load(ordering: .relaxed) ? () : nil }
        }
    }

    @Test func aProducerThatFailsClosesTheConnection() async throws {
        struct Failure: Error {}
        try await withResponder { _ in
            Self.produced { write in
                try await write(Array("part".utf8))
                throw Failure()
            }
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.send(request("GET", "/"))
            try await connection.closedByServer()
            #expect(connection.text.hasSuffix("4\r\npart\r\n"))
        }
    }

    /// A producer may pause for any time, but a client that stops reading is disconnected.
    @Test func theWriteTimeoutEndsAStalledClientButNotAQuietStream() async throws {
        var limits = WireLimits()
        limits.write = .milliseconds(200)
        try await withResponder(limits: limits) { request in
            let isSilent = request.target == "/silent"
            return Self.produced { write in
                if isSilent { try await Task.sleep(for: .milliseconds(700)) }
                for _ in 0..<(isSilent ? 1 : 2_000) { try await write(Array(repeating: 65, count: 64 << 10)) }
            }
        } body: { port in
            let patient = try await RawConnection.open(port: port)
            try await patient.send(request("GET", "/silent"))
            try await eventually("the end") { patient.text.hasSuffix("\r\n0\r\n\r\n") ? () : nil }
            let deaf = try await RawConnection.open(port: port)
            try await deaf.setReading(false)
            try await deaf.send(request("GET", "/long"))
            try await Task.sleep(for: .milliseconds(1_500))
            try await deaf.setReading(true)
            try await deaf.closedByServer()
            #expect(!deaf.text.hasSuffix("\r\n0\r\n\r\n"))
        }
    }
}

@Suite("What can go wrong on a wire", .alone)
struct WireFaultTests {
    private func with(
        _ wireFault: WireFault, body: String = "0123456789", _ test: (RawConnection) async throws -> Void
    ) async throws {
        try await withResponder { _ in
            var response = HTTPResponse(status: 200, body: .text(body))
            response.wireFault = wireFault
            return response
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            try await connection.send(request("GET", "/"))
            try await test(connection)
            await connection.close()
        }
    }

    @Test func theResetFaultSendsATCPReset() async throws {
        try await with(.reset) { connection in
            try await connection.closedByServer()
            #expect(connection.isResetByServer && connection.text.isEmpty)
        }
    }

    @Test(arguments: [(0, ""), (4, "0123"), (10, "012345678"), (99, "012345678")])
    func aCutResponseIsShorterThanItsContentLength(_ bytes: Int, _ left: String) async throws {
        try await with(.cut(bytes: bytes)) { connection in
            try await connection.closedByServer()
            #expect(connection.text.hasSuffix("Content-Length: 10\r\n\r\n\(left)"))
            #expect(!connection.isResetByServer)
        }
    }

    @Test func aCutResponseWithoutABodySendsNothing() async throws {
        try await with(.cut(bytes: 4), body: "") { connection in
            try await connection.closedByServer()
            #expect(connection.text.isEmpty)
        }
    }

    @Test func theGarbageFaultSendsBytesThatAreNotHTTP() async throws {
        try await with(.garbage) { connection in
            try await connection.closedByServer()
            #expect(!connection.text.isEmpty && !connection.text.contains("HTTP"))
        }
    }

    @Test func aDrippedBodyArrivesSlowlyButComplete() async throws {
        let start = ContinuousClock.now
        try await with(.drip(bytes: 3, pause: .milliseconds(100))) { connection in
            try await eventually("the first drop") { connection.text.hasSuffix("\r\n\r\n012") ? () : nil }
            #expect(try await connection.response().body == "0123456789")
            #expect(ContinuousClock.now - start >= .milliseconds(400))
        }
    }

    @Test func aStallSendsNothingUntilTheClientCloses() async throws {
        try await with(.stall) { connection in
            try await connection.send(request("GET", "/"))
            try await Task.sleep(for: .milliseconds(300))
            #expect(connection.text.isEmpty && !connection.isClosedByServer)
            try await connection.closeOutput()
            try await connection.closedByServer()
        }
    }

    @Test func aStaleConnectionClosesWhenItIsUsedAgain() async throws {
        try await with(.closedWhenReused) { connection in
            let response = try await connection.response()
            #expect(response.body == "0123456789" && response.header("Connection") == nil)
            try await Task.sleep(for: .milliseconds(100))
            #expect(!connection.isClosedByServer)
            try await connection.send(request("GET", "/"))
            try await connection.closedByServer()
            #expect(connection.text.isEmpty)
        }
    }

    @Test func aResponseWaitsForItsDelay() async throws {
        try await withResponder { _ in
            var response = HTTPResponse(status: 204)
            response.delay = Span(milliseconds: 300)
            return response
        } body: { port in
            let connection = try await RawConnection.open(port: port)
            let start = ContinuousClock.now
            try await connection.send(request("GET", "/"))
            #expect(try await connection.response().status == 204)
            #expect(ContinuousClock.now - start >= .milliseconds(300))
        }
    }
}
