import MockServer
import NIOCore
import NIOPosix
import TestTraits
import Testing

@testable import scheduler0_mock

@Suite(.alone) struct TLSTests {
    private static let hosts: [(String, CertificateName?)] = [
        (" Mock.Example.:8443 ", .dns("mock.example")), ("https://mock.example/", .dns("mock.example")),
        ("*.example.test", nil), ("my_mock", .dns("my_mock")),
        ("192.0.2.7:7070", .address([192, 0, 2, 7])), ("::", .address(Array(repeating: 0, count: 16))),
        ("[::1]:7070", .address(Array(repeating: 0, count: 15) + [1])),
        ("", nil), ("*", nil), ("a b", nil), ("a..b", nil), ("a.*.b", nil), ("bücher.example", nil),
    ]

    @Test(arguments: hosts)
    func aHostBecomesANameOfTheCertificate(_ host: String, _ expected: CertificateName?) {
        #expect(CertificateName(host) == expected)
    }

    @Test(.timeLimit(.minutes(1))) func aHandshakeThatNeverEndsIsClosedAsAnIdleConnection() async throws {
        var options = ServerOptions()
        options.certificate = try NewCertificate.make(for: [.address([127, 0, 0, 1])], at: WallClock().now)
        options.limits.idle = .milliseconds(200)
        // Only the idle limit is short enough to end the connection within the test's time.
        options.limits.head = .seconds(600)
        let server = try await MockServer.start(options)
        let client = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
        let channel = try await client.connect(host: "127.0.0.1", port: server.port).get()
        channel.writeAndFlush(ByteBuffer(bytes: [22, 3, 1, 2, 0, 1]), promise: nil)
        try await withTaskCancellationHandler {
            try await channel.closeFuture.get()
        } onCancel: {
            channel.close(promise: nil)
        }
        #expect(!Task.isCancelled)
        try await server.stop()
    }
}
