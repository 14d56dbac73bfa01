import SocketTesting
import TestTraits
import Testing
import WireJSON

@testable import MockServer

struct PageGuardTests {
    private func isAllowed(_ host: String?, _ origin: String?, allowed: Set<String> = []) -> Bool {
        BrowserGuard(allowedHosts: allowed).problem(host: host, origin: origin) == nil
    }

    @Test(arguments: [
        nil, "localhost:7070", "mock:7070", "127.0.0.1:7070", "[::1]:7070", "a.localhost", "localhost.:7070",
        "host.docker.internal:7070", "Mock.Example:7070",
    ])
    func localAndAllowedHostsAreAccepted(_ host: String?) {
        #expect(isAllowed(host, nil, allowed: ["mock.example"]))
    }

    @Test(arguments: [
        "evil.example", "127.0.0.1.evil.example:7070", "localhost.evil.example", "300.1.1.1", "mock.example.x",
    ])
    func otherHostsWithADotAreRejected(_ host: String) { #expect(!isAllowed(host, nil, allowed: ["mock.example"])) }

    @Test func onlyTheServersOwnOriginIsAccepted() {
        #expect(isAllowed("localhost:7070", "http://localhost:7070"))
        for origin in ["http://evil.example", "null", "", "http://localhost:3000", "http://localhost", "file://"] {
            #expect(!isAllowed("localhost:7070", origin), "\(origin)")
        }
    }
}

@Suite(.alone) struct ForeignPageTests {
    @Test func aForeignOriginOrHostGets403() async throws {
        try await withServer {
            $0.allowedHosts = ["mock.example"]
        } body: { server in
            let foreign = "Origin: http://evil.example\r\n"
            let refused = try await server.send("POST", "/__admin/reset", headers: foreign)
            #expect(refused.status == 403)
            #expect(refused.json?["error"]?.stringValue?.contains("evil.example") == true)
            #expect(try await server.send("GET", "/worlds/a/__admin/state", headers: foreign).status == 403)
            for (host, status) in [("evil.example", 403), ("mock.example:7070", 200)] {
                let connection = try await RawConnection.open(port: server.port)
                try await connection.send("GET /__admin/state HTTP/1.1\r\nHost: \(host)\r\n\r\n")
                #expect(try await connection.response().status == status)
                await connection.close()
            }
        }
    }
}
