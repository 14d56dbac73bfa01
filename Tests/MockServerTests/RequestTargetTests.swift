import HTTPSyntax
import Testing

@testable import MockServer

@Suite("Request targets")
struct RequestTargetTests {
    private func query(_ target: String) -> [String] {
        URLParts(requestTarget: target).queryItems.map { "\($0.name)=\($0.value)" }
    }

    @Test func thePathStaysAsSent() {
        #expect(URLParts(requestTarget: "/api/v1/jobs/1%2F2?x=1").path == "/api/v1/jobs/1%2F2")
        #expect(URLParts(requestTarget: "/a#b?c=d").path == "/a")
        #expect(URLParts(requestTarget: "").path == "/")
        #expect(URLParts(requestTarget: "*").path == "*")
        #expect(URLParts(requestTarget: "http://h:80/p?q=1").path == "/p")
        #expect(URLParts(requestTarget: "http://h?q=1").path == "/")
        #expect(URLParts(requestTarget: "/redirect?to=http://h/p").path == "/redirect")
    }

    @Test(arguments: [
        ("/a/b", nil), ("/", nil), ("/a/", nil), ("/a.b/.c/..d", nil), ("*", nil), ("//a", "/a"), ("/a//b/", "/a/b/"),
        ("/a/./b", "/a/b"), ("/a/../b", "/b"), ("/../..", "/"), ("/a/.", "/a"), ("/a/..", "/"), ("/a/b/../", "/a/"),
    ])
    func cleaningRemovesEmptyAndDotSegments(_ path: String, _ clean: String?) {
        #expect(URLParts.cleaned(path: path) == clean)
    }

    @Test func theQueryIsDecoded() {
        #expect(query("/?a=1&b=x%20y+z&a=%C3%A9") == ["a=1", "b=x y z", "a=é"])
        #expect(query("/?a&b=&=c&&d=e=f") == ["a=", "b=", "=c", "d=e=f"])
        #expect(query("http://h?q=1") == ["q=1"])
    }

    @Test func invalidPercentEscapesAreKept() {
        #expect(query("/?a=%zz&b=%4&c=100%&d=%+1") == ["a=%zz", "b=%4", "c=100%", "d=% 1"])
        #expect(query("/?a=%FF") == ["a=\u{FFFD}"])
    }

    @Test func prefixesDecideWhereAPathLeads() throws {
        let a = try #require(WorldName("a"))
        #expect(Destination(path: "/api/v1/jobs") == .api(.default, path: "/api/v1/jobs"))
        #expect(Destination(path: "/worlds/a/api/v1/jobs") == .api(a, path: "/api/v1/jobs"))
        #expect(Destination(path: "/worlds/a/__admin/clock/advance") == .admin(a, path: "/clock/advance"))
        #expect(Destination(path: "/__admin") == .admin(.default, path: ""))
        #expect(Destination(path: "/worlds/a/__sink/hook") == .sink(a, name: "hook"))
        #expect(Destination(path: "/worlds/a/scheduler/jobs") == .flask(a, path: "/scheduler/jobs"))
        #expect(Destination(path: "/scheduler") == .flask(.default, path: "/scheduler"))
        #expect(Destination(path: "/schedulers") == .nowhere(.default, path: "/schedulers"))
        #expect(Destination(path: "/api/s/jobs") { _ in "/api/s" } == .flask(.default, path: "/scheduler/jobs"))
        #expect(Destination(path: "/openapi.json") == .document)
        #expect(Destination(path: "/worlds/a/page.js") == .page(.script))
        #expect(Destination(path: "/worlds/a") == .pageWithoutSlash)
        #expect(Destination(path: "/worlds/a/worlds/b/api/v1/jobs") == .nowhere(a, path: "/worlds/b/api/v1/jobs"))
        for nowhere: Substring in ["/worlds//api/v1/jobs", "/api/v11", ""] {
            #expect(Destination(path: nowhere) == .nowhere(.default, path: nowhere), "\(nowhere)")
        }
    }

    /// Documented: product decisions, Worlds.
    @Test func aTestsNameIsAValidWorldName() throws {
        let name = "test_retry[503-ü: \"a b\"]"
        let segment = "test_retry%5b503-%c3%bc%3a%20%22a%20b%22%5d"
        let world = try #require(WorldName(name))
        #expect(world.basePath == "/worlds/\(segment)")
        #expect(Destination(path: "/worlds/\(segment)/api/v1/jobs") == .api(world, path: "/api/v1/jobs"))
        #expect(WorldName(String(repeating: "ü", count: 200))?.folder.utf8.count ?? 999 < 255)
        for bad in ["", String(repeating: "n", count: 201), "a/b", "a\nb", ".", ".."] {
            #expect(WorldName(bad) == nil, "\(bad)")
        }
        #expect(Destination(path: "/worlds/a%2fb/api/v1/jobs") == .badWorld(name: "a/b"))
    }
}
