import CivilTime
import MockCore
import Testing
import WireJSON

/// Documented: product decisions, `sinks/<name>`.
@Suite struct SinkTests {
    private let test: TestWorld

    init() throws { test = try TestWorld() }

    private func post(_ text: String, to sink: String = "a") -> SinkResponse {
        test.world.receive(
            sink: sink, call: HTTPRequest(method: "POST", path: "/__sink/\(sink)", body: Array(text.utf8)),
            wall: test.wall)
    }

    private func bodies(_ query: [(name: String, value: String)] = [], status: Int = 200) -> [String] {
        let response = test.control("GET", "sinks/a", query: query)
        #expect(response.status == status)
        return (response.json["received"]?.arrayValue ?? []).compactMap { $0["body"]?.stringValue }
    }

    @Test func aSinkListsItsNewestRequestsOrThoseAfterAnID() throws {
        for number in 1...5 { _ = post("\(number)") }
        #expect(bodies([("limit", "2")]) == ["4", "5"])
        #expect(bodies([("since", "1"), ("limit", "2")]) == ["2", "3"])
        #expect(bodies([("since", "5")]) == [])
        #expect(test.control("GET", "sinks/a").json["total"] == 5)
        #expect(bodies([("atLeast", "5")]) == ["1", "2", "3", "4", "5"])
        #expect(bodies([("atLeast", "6"), ("within", "PT1S")], status: 408).count == 5)
    }

    @Test func idsAreNeverUsedTwice() throws {
        _ = post("1")
        #expect(test.control("DELETE", "sinks/a").status == 204)
        _ = post("2")
        #expect(test.control("GET", "sinks/a").json["received"]?[0]?["id"] == 2)
    }

    @Test func aFullSinkEvictsItsOldestRequests() throws {
        let large = String(repeating: "x", count: 4 << 20)
        for number in 0..<10 { _ = post("\(number)\(large)") }
        let kept = bodies().map { $0.prefix(1) }
        #expect(kept.last == "9")
        #expect((4...8).contains(kept.count))
    }

    @Test func withAFrozenClockADelayTakesNoRealTime() throws {
        _ = test.control("PUT", "sinks/a", ["answers": [["status": 503, "delay": "PT40S"]]])
        let answer = post("x")
        #expect(answer.response.status == 503)
        #expect(answer.delay == .seconds(40))
        #expect(!answer.takesRealTime)
        _ = test.control("PUT", "clock", ["mode": "real"])
        #expect(post("x").takesRealTime)
    }
}
