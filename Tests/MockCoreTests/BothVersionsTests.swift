import Testing
import WireJSON

@testable import MockCore

/// What differs between the public branch of the 2026 server and the code before its patches.
@Suite struct BothVersionsTests {
    private static let whole: JSONObject = [
        "spec": "0 0 9 * * *", "data": "kept", "retryMax": 2, "status": "inactive",
        "startDate": "2026-01-02T09:00:00Z", "endDate": "2026-02-01T09:00:00Z",
    ]

    private func world(replaces: Bool? = nil) throws -> TestWorld {
        try TestWorld {
            ($0.isForTests, $0.deliveries) = (true, .simulated)
            $0.quirks = ["task-events-first": false]
            $0.quirks["update-replaces-job"] = replaces
        }
    }

    private func put(_ changes: JSONObject, to job: Int64, _ test: TestWorld) -> HTTPResponse {
        var body = JSONObject(Self.whole.members + [("projectId", 123), ("modifiedBy", "me")])
        for (name, value) in changes { body[name] = value.isNull ? .none : .some(value) }
        return test.call("PUT", "/jobs/\(job)", .object(body))
    }

    private func finding(_ response: HTTPResponse) -> Difference? {
        response.differences.first { $0.name == "update-replaces-job" }
    }

    /// A null omits the field. The words are those of the finding, and nil means that there is none.
    @Test(
        arguments: [
            ("PT0S", [:], nil), ("PT0S", ["data": "new", "status": "active"], nil), ("PT0S", ["retryMax": 0], nil),
            ("P2D", ["startDate": .null], nil), ("P2D", ["startDate": "0001-01-01T00:00:00Z"], nil),
            ("PT0S", ["spec": .null], "spec, which"), ("PT0S", ["data": .null], "data, which"),
            ("PT0S", ["data": ""], "only one version clears"),
            ("PT0S", ["endDate": "0001-01-01T00:00:00Z"], "only one version clears"),
            ("PT0S", ["retryMax": .null], "retryMax, which"),
            ("PT0S", ["status": .null], "status, which"), ("PT0S", ["startDate": .null], "startDate, which"),
            ("PT0S", ["endDate": .null], "endDate, which"),
            ("PT0S", ["spec": .null, "startDate": .null], "400: either spec"), ("P2D", [:], "400: job start date"),
            ("P40D", ["startDate": .null], "400: job end date"),
            ("P40D", ["startDate": .null, "endDate": .null], "No update is safe"),
        ] as [(String, JSONObject, String?)])
    func anUpdate(after span: String, changes: JSONObject, words: String?) throws {
        let test = try world()
        let job = test.soundJob(Self.whole)
        try test.advance(by: span)
        let response = put(changes, to: job, test)
        let found = finding(response)
        #expect(response.status == 200 && found?.failsTest == words.map { _ in true })
        if let words, let found { #expect("\(found.sentence) \(found.instead)".contains(words)) }
    }

    @Test(arguments: ["0001-01-01T00:00:00Z", .null] as [JSON])
    func anEmptyEndKeepsTheStoredOne(end: JSON) throws {
        let test = try world()
        let job = test.soundJob(Self.whole)
        let response = test.call("PUT", "/jobs/\(job)", ["projectId": 123, "modifiedBy": "me", "endDate": end])
        #expect(response.data["endDate"] == "2026-02-01T09:00:00Z")
    }

    @Test func aFieldThatWasNeverSetMayBeOmittedAndSoMayAllInTheMocksOwnPause() throws {
        let test = try world()
        let omitted: JSONObject = ["data": .null, "retryMax": .null, "status": .null, "endDate": .null]
        #expect(put(omitted, to: test.soundJob(), test).status == 200)
        #expect(test.control("PUT", "jobs/\(test.soundJob(["data": "kept"]))", ["status": "inactive"]).status == 200)
        #expect(!test.differences.contains("update-replaces-job"))
    }

    @Test func theQuirkErasesWhatIsOmitted() throws {
        let test = try world(replaces: true)
        let omitted: JSONObject = ["data": .null, "retryMax": .null, "status": .null, "endDate": .null]
        let job = put(omitted, to: test.soundJob(Self.whole), test).data
        #expect(job["data"] == .none && job["retryMax"] == .none && job["status"] == "active")
        #expect(job["endDate"] == "0001-01-01T00:00:00Z")
        #expect(put(["startDate": "2025-01-01T00:00:00Z"], to: test.soundJob(Self.whole), test).status == 400)
    }

    @Test func aServerThatIsKnownToKeepFieldsGetsNoFinding() throws {
        let test = try world(replaces: false)
        #expect(finding(put(["data": .null], to: test.soundJob(Self.whole), test)) == nil)
    }

    @Test(arguments: [("", 200), ("?targetNodeId=1", 200), ("?targetNodeId=abc", 400), ("?targetNodeId=99", 500)])
    func aTransferOfLeadership(query: String, status: Int) throws {
        #expect(try world().call("POST", "/cluster/transfer-leadership\(query)").status == status)
    }

    @Test func aPromptIsScheduledOnTheUsersOwnExecutor() throws {
        let test = try world()
        func create(_ tag: JSON) -> JSON? {
            let executor: JSON = ["name": tag, "type": "local", "command": "true", "tags": [tag], "createdBy": "me"]
            return test.call("POST", "/executors", executor).data["id"]
        }
        func executor(_ channels: JSON) -> JSON? {
            let body: JSON = ["prompt": "Please send a daily 9am summary.", "channels": channels, "createdBy": "me"]
            let result = test.call("POST", "/ai/schedule", body).data
            #expect(result["jobs"]?[0]?["spec"] == "0 9 * * *")
            return result["executor"]?["id"]
        }
        let email = try #require(create("email"))
        #expect(executor([]) == email)
        let sms = try #require(create("sms"))
        #expect(executor(["sms"]) == sms)
    }

    @Test func aPromptAboutAnEventSaysThatTheEventHasNoDate() throws {
        let response = try world().call("POST", "/ai/prompt", ["prompt": "Follow up 2 days after the demo"])
        #expect(response.status == 422 && response.notes.hint?.hasPrefix("the event has no date") == true)
    }
}
