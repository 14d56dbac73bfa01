import Foundation
import Sockets
import Testing

@testable import MockServer

@Suite("The list of webhook hosts")
struct WebhookHostTests {
    private func hosts(_ list: String, implied: [String] = []) throws -> WebhookHosts {
        try WebhookHosts(WebhookHosts.entries(in: list), implied: implied)
    }

    @Test(arguments: [("orders", true), ("orders.dns.podman", true), ("orders.corp.example", false)])
    func aNameWithoutADotIsJudgedByItsFullName(fullName: String, isAllowed: Bool) throws {
        let orders = try #require(HTTPAddress("http://orders"))
        #expect(WebhookHosts().dependsOnFullName(of: orders.server, forwardingTo: nil))
        #expect(!WebhookHosts().dependsOnFullName(of: orders.server, forwardingTo: orders.server))
        #expect(try !hosts("orders").dependsOnFullName(of: orders.server, forwardingTo: nil))
        #expect(WebhookHosts.isOfContainer(fullName: fullName) == isAllowed)
    }

    @Test(arguments: [
        ("localhost", "http://localhost:3000/due", true),
        ("localhost", "http://App.Localhost./due", true),
        ("localhost", "http://127.8.9.10", true),
        ("localhost", "http://0.0.0.0:8000", true),
        ("localhost", "http://[::1]:8000", true),
        ("localhost", "http://shop.example@localhost", true),
        ("localhost", "https://shop.example/due", false),
        ("localhost", "http://localhost@shop.example", false),
        ("localhost", "http://localhost:80@shop.example/localhost", false),
        ("localhost", "http://shop.example#@localhost", false),
        ("localhost", "http://shop.example?@localhost", false),
        ("localhost", "http://localhost.shop.example", false),
        ("localhost", "http://localhost%2Eshop.example", false),
        ("localhost", "http://127.0.0.1.shop.example", false),
        ("localhost", "http://192.0.2.10", false),
        ("localhost", "http://3221225994", false),
        ("localhost", "http://0xC000020A", false),
        ("localhost", "http://[::ffff:192.0.2.10]", false),
        ("localhost", "http://[::2]", false),
        ("localhost", "http://127.1", true),
        ("localhost", "http://2130706433", true),
        ("localhost", "http://[::ffff:127.0.0.1]", true),
        ("192.0.2.10", "http://3221225994", true),
        ("app", "http://app:8000", true),
        ("app", "http://app.localhost", true),
        ("app", "http://webapp", false),
        ("app", "https://our-shop.vercel.app", false),
        ("App.", "https://our-shop.vercel.app.", false),
        ("App.", "http://app.", true),
        ("dev,services", "https://api.shop.services", false),
        (".app", "https://our-shop.vercel.app", true),
        (".app", "http://app", true),
        ("shop.app", "https://eu.shop.app", true),
        ("internal", "http://host.docker.internal", true),
        ("app", "http://[2001:db8::1%25.app]", false),
        ("app, Shop.Example", "https://EU.shop.example./due", true),
        ("app\n.shop.example", "https://shop.example", true),
        ("shop.example", "https://workshop.example", false),
        ("shop.example", "https://example", false),
        ("192.0.2.10", "http://192.0.2.10:81", true),
        ("192.0.2.10", "http://shop.example", false),
        ("10.0.0.0/8", "http://10.200.0.1", true),
        ("10.0.0.0/8", "http://11.0.0.1", false),
        ("2001:db8::/32", "http://[2001:DB8::5]", true),
        ("*", "https://shop.example", true),
    ])
    func aHostIsJudgedAsTheURLHasIt(list: String, url: String, isAllowed: Bool) throws {
        let server = try #require(HTTPAddress(url)?.server)
        #expect(try hosts(list).includes(server) == isAllowed)
    }

    @Test(arguments: ["localhost", "test", "example", "invalid", "local", "internal", "lan", "home", "corp", "svc"])
    func aNameThatIsNeverPublicCoversItsSubdomains(_ name: String) throws {
        #expect(try hosts(name).includes(#require(HTTPAddress("http://shop.eu.\(name)")?.server)))
    }

    @Test(arguments: [
        ("shop.app", "; app lists only the host of that name, and .app lists the whole domain"),
        ("shop.dev", "; to allow it, add it there or to SCHEDULER0_MOCK_WEBHOOK_HOSTS"),
    ])
    func aRefusalSaysHowToListADomain(host: String, advice: String) throws {
        #expect(try hosts("app").refusal(of: host) == "not sent to \(host), which is not in --webhook-hosts\(advice)")
    }

    @Test(arguments: [
        ("localhost:3000", true), ("127.1", true), ("[::1]", true), ("app:8000", true), ("my_app-2", true),
        ("host.docker.internal", true), ("Target.Example:81", true), ("eu.target.example", false),
        ("shop.example", false), ("shop.internal", false), ("ai.", false), ("192.0.2.10", false), ("3221225994", false),
        ("0xC000020A", false), ("0300.0.2.10", false), ("[::ffff:192.0.2.10]", false), ("[2001:db8::1]", false),
    ])
    func withoutAListWebhooksStayOnThisMachine(host: String, isAllowed: Bool) throws {
        let server = try #require(HTTPAddress("http://\(host)")?.server)
        let target = HTTPAddress("http://target.example")?.server
        #expect(WebhookHosts().includes(server, forwardingTo: target) == isAllowed)
    }

    @Test func forwardingDoesNotWidenAList() throws {
        let target = try #require(HTTPAddress("http://target.example")?.server)
        #expect(try !hosts("localhost").includes(target, forwardingTo: target))
    }

    @Test func noProxyStillTakesANameForItsDomain() throws {
        let target = try #require(HTTPAddress("http://shop.app")?.server)
        #expect(try ForwardProxy(for: target, environment: ["http_proxy": "localhost:1", "no_proxy": "app"]) == nil)
    }

    @Test(arguments: [
        ("app", "http://app:1", true), ("app", "http://db", false), ("app", "http://shop.app", false),
        ("*", "http://db", false),
    ])
    func theTargetOfForwardToCountsAsListed(target: String, url: String, isAllowed: Bool) throws {
        let server = try #require(HTTPAddress(url)?.server)
        #expect(try hosts("localhost", implied: [target]).includes(server) == isAllowed)
    }

    @Test(arguments: [
        "https://shop.example/due", "10.0.0.0/99", "10.0.0.0/", "app:8000", "*.shop.example", "shop.example/due", "10",
        "192.0.2", "[::1]", ".", "/", "app;db",
    ])
    func anEntryThatNamesNoHostIsRefused(_ entry: String) {
        let error = #expect(throws: WebhookHosts.EntryError.self) { try hosts("localhost,\(entry)") }
        #expect(error?.description.hasPrefix("\"\(entry)\" is not a host; give a name") == true)
    }

    @Test func anErrorQuotesNoLogin() {
        let error = #expect(throws: WebhookHosts.EntryError.self) { try hosts("https://me:hush@shop.example?key=1") }
        #expect(error?.description.hasPrefix("\"***@shop.example\" is not") == true)
    }

    @Test(arguments: ["", " , "])
    func anEmptyListIsRefused(_ list: String) {
        #expect(throws: WebhookHosts.EntryError.self) { try hosts(list) }
    }

    @Test(arguments: [
        ("localhost", "app", true), ("app,127.0.0.1", "APP", true), ("eu.shop.example", "shop.example", true),
        ("10.1.0.0/16", "10.0.0.0/8", true), (nil, "*", true), (nil, "localhost", false), ("*", "app", false),
        ("app", "localhost", false), ("shop.example", "eu.shop.example", false), ("10.0.0.0/8", "10.0.0.0/16", false),
        ("app", ".app", true), (".app", "app", false), ("shop.app", "app", false),
    ])
    func aServerSuitsTestsWhoseListIsNoNarrower(server: String?, tests: String, suits: Bool) throws {
        #expect(try (server.map { try hosts($0) } ?? WebhookHosts()).isWithin(hosts(tests)) == suits)
    }
}
