import ContractProxy
import Testing

struct TargetTests {
    @Test(arguments: [
        ("http://127.0.0.1:7070", "127.0.0.1", 7070, ""),
        ("https://scheduler0.example/", "scheduler0.example", 443, ""),
        ("HTTP://[::1]:80/worlds/a", "::1", 80, "/worlds/a"),
        ("http://a:1/api/v1/", "a", 1, ""), ("http://a:1/base/api/v1", "a", 1, "/base"),
    ])
    func aTargetURLGivesHostPortAndBasePath(_ text: String, _ host: String, _ port: Int, _ basePath: String) throws {
        let target = try ProxyTarget(parsing: text)
        #expect(target.host == host && target.port == port && target.basePath == basePath)
        #expect(target.text == text)
    }

    @Test(arguments: [
        ("127.0.0.1:7070", "is not an http or https URL, such as http://127.0.0.1:7070"),
        ("ftp://a", "is not an http or https URL, such as http://127.0.0.1:7070"),
        ("http://", "has no host"),
        ("http://a:0", "has a port that is not 1 to 65535"),
        ("http://a:x", "has a port that is not 1 to 65535"),
        ("http://a/?b=c", "must not have a query or a fragment"),
        ("http://u:p@a", "must not contain a login; the proxy forwards each request's Authorization header"),
        ("http://a/ü", "contains a character that must be percent-encoded"),
    ])
    func anInvalidTargetIsRejectedWithAReason(_ text: String, _ reason: String) {
        let fault = #expect(throws: ProxyTarget.Fault.self) { try ProxyTarget(parsing: text) }
        #expect(fault?.description == "'\(text)' \(reason)")
    }
}
