import Sockets
import Testing

struct ForwardProxyTests {
    private func proxy(_ url: String, _ environment: [String: String]) throws -> String? {
        let address = try #require(HTTPAddress(url))
        return try ForwardProxy(for: address.server, environment: environment)?.server.authority
    }

    @Test func variablesHaveCurlsPrecedence() throws {
        #expect(try proxy("https://a.test", ["https_proxy": "p:1", "HTTPS_PROXY": "q:2"]) == "p:1")
        #expect(try proxy("https://a.test", ["https_proxy": "", "HTTPS_PROXY": "q:2", "all_proxy": "r"]) == "q:2")
        #expect(try proxy("https://a.test", ["http_proxy": "p:1", "ALL_PROXY": "http://r/"]) == "r:1080")
        #expect(try proxy("http://a.test", ["HTTP_PROXY": "p:1", "https_proxy": "q:2"]) == nil)
    }

    @Test(arguments: ["localhost", "App.Localhost.", "127.9.9.9", "[::1]", "0.0.0.0"])
    func loopbackIsDirect(_ host: String) throws {
        #expect(try proxy("https://\(host)", ["all_proxy": "socks5://p"]) == nil)
    }

    @Test(arguments: [
        ("a.test", "*", true), ("a.test", "x, A.test", true), ("b.a.test", ".a.test", true),
        ("ba.test", "a.test", false), ("192.0.2.130", "192.0.2.128/25", true), ("192.0.2.127", "192.0.2.128/25", false),
        ("192.0.2.1", "2.1,/,192.0.2.1/99", false), ("[2001:db8::1]", "2001:db8::/32", true),
    ])
    func noProxyExemptsHosts(_ host: String, _ list: String, _ isDirect: Bool) throws {
        #expect(try proxy("https://\(host)", ["https_proxy": "p:1", "NO_PROXY": list]) == (isDirect ? nil : "p:1"))
    }
}
