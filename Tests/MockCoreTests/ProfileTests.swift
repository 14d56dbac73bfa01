import CivilTime
import TestTraits
import Testing
import WireJSON

@testable import MockCore

@Suite struct ProfileTests {
    private func world(_ change: (inout WorldOptions) -> Void = { _ in }) throws -> TestWorld {
        try TestWorld {
            $0.deliveries = .simulated
            change(&$0)
        }
    }

    /// The settings are those of a seed. Those with `likeProduction` are from files of 0.14.0.
    @Test(
        arguments: [
            (false, [:], "lenient"), (false, ["apiLevel": "1.2"], "lenient"), (true, [:], "realistic"),
            (true, ["apiLevel": "1.2"], "realistic"), (true, ["apiLevel": "1.0"], "lenient"),
            (true, ["apiLevel": "1.0", "profile": "realistic"], "realistic"), (true, ["profile": "lenient"], "lenient"),
            (false, ["profile": "realistic"], "realistic"), (false, ["likeProduction": true], "realistic"),
            (true, ["likeProduction": false], "lenient"),
            (true, ["profile": "realistic", "likeProduction": false], "lenient"),
            (false, ["profile": "server", "likeProduction": false], "server"),
        ] as [(Bool, JSON, JSON)])
    func theProfileInEffect(isForTests: Bool, settings: JSON, profile: JSON) throws {
        let test = try world {
            ($0.isForTests, $0.seed) = (isForTests, .document(["settings": settings], name: "seed"))
        }
        #expect(test.control("GET", "settings").json["profile"] == profile)
    }

    @Test func aSavedStateNamesOnlyAChosenProfile() throws {
        let (served, tested) = (try world(), try world())
        _ = tested.control("PUT", "settings", ["forTests": true, "profile": "server"])
        let (unchosen, chosen) = (served.control("GET", "state").json, tested.control("GET", "state").json)
        _ = (tested.control("PUT", "state", unchosen), served.control("PUT", "state", chosen))
        #expect(tested.control("GET", "settings").json["profile"] == "realistic")
        #expect(served.control("GET", "settings").json["profile"] == "server")
        #expect(served.control("PUT", "settings", ["profile": "default"]).json["profile"] == "lenient")
    }

    @Test(
        .needs("python3"),
        arguments: [
            ("", "lenient"), (#","likeProduction":true"#, "realistic"), (#","likeProduction":false"#, "lenient"),
        ])
    func aDatabaseOfAnEarlierReleaseKeepsItsMeaning(setting: String, profile: String) throws {
        let path = try #require(StateTests.database(true))
        _ = try TestWorld(database: path)
        let settings = #"'{"profile":"realistic"\#(setting)}'"#
        try StateTests.sqlite(
            """
            DELETE FROM grdb_migrations WHERE identifier LIKE '9 %';
            INSERT OR REPLACE INTO world VALUES ('settings', \(settings)), ('changed_settings', \(settings))
            """, at: path)
        #expect(try TestWorld(database: path).control("GET", "settings").json["profile"] == .string(profile))
        #expect(try TestWorld({ $0.profile = .realistic }, database: path).world.profile == .realistic)
    }

    @Test(arguments: Quirk.allCases.filter { $0.facts.evidence != .flask && $0.facts.reproduced != .never })
    func aQuirkFollowsItsRow(_ quirk: Quirk) throws {
        // Under any profile, only this quirk is on or off.
        let others = Dictionary(uniqueKeysWithValues: Quirk.allCases.filter { $0 != quirk }.map { ($0.name, false) })
        for profile in Profile.allCases {
            let test = try world {
                ($0.profile, $0.apiLevel, $0.quirks) = (profile, .v1_0, others)
                if quirk == .systemAccountUnchecked { $0.seed = .empty }
                if quirk == .fiveFieldsRefused { $0.quirks["cron-seconds-first"] = nil }
            }
            _ = try test.meet(quirk)
            let isOn = Profile.allCases.contains { $0 <= profile && quirk.facts.reproduced == .from($0) }
            #expect(test.world.triggeredQuirks.contains(quirk) == isOn, "\(profile)")
            let fails = Profile.allCases.contains { $0 <= profile && quirk.facts.verdict == .fails(from: $0) }
            #expect(test.verdicts(of: quirk).contains("fails") == fails, "\(profile)")
        }
    }

    @Test func aReproducedQuirkIsNamedAndIsNoDifference() throws {
        let test = try world()
        let response = test.call("GET", "/executors/99")
        #expect(response.status == 200 && test.differences == [])
        let names = response.headers.first { $0.name == "X-Mock-Quirks" }?.value
        #expect(names == "unknown-executor-is-zero, zero-dates")
    }

    private static let job: JSONObject = [
        "projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 0 9 * * *",
    ]

    @Test(arguments: [(nil, 1), ("PT1H", 2)] as [(String?, Int64)])
    func aTaskThatIsReadLateHasEnded(wait: String?, state: Int64) throws {
        let test = try world()
        let task = test.call("POST", "/jobs", [.object(Self.job)]).data.stringValue ?? ""
        if let wait { try test.advance(by: wait) }
        #expect(test.call("GET", "/async-tasks/\(task)").data["state"]?.intValue == state)
    }

    @Test(arguments: [Profile.lenient, .server], [nil, "2020-01-01T09:00:00Z"] as [JSON?])
    func aSeedsJobCountsAsStarted(profile: Profile, start: JSON?) throws {
        var job = Self.job
        job["startDate"] = start
        let test = try world {
            ($0.profile, $0.seed) = (
                profile, .document(["extends": "quickstart", "jobs": [.object(job)]], name: "seed")
            )
        }
        _ = test.control("PUT", "settings", ["quirks": ["zero-dates": false]])
        let listed = test.control("GET", "jobs").json["jobs"]?[0]
        #expect(listed?["last"] == .some(.null) && listed?["next"]?.stringValue?.hasSuffix("T09:00:00Z") == true)
    }

    @Test func ourOwnResumeQueuesAJobAgain() throws {
        let test = try world()
        _ = test.call("POST", "/jobs", [.object(Self.job)])
        _ = test.control("PUT", "jobs/1", ["status": "inactive"])
        try test.advance(by: "P2D")
        #expect(test.control("PUT", "jobs/1", ["status": "active"]).json["next"]?.stringValue != nil)
    }

    @Test func aSpecOfFiveFieldsFromTheMockItselfOnlyWarns() throws {
        let test = try world()
        var job = Self.job
        job["spec"] =
            test.call("POST", "/prompt", ["prompt": "Send the report every day at 9am"]).data[0]?["cronExpression"]
        _ = test.call("POST", "/jobs", [.object(job)])
        #expect(test.verdicts(of: .cronSecondsFirst) == ["warns"])
    }

    @Test(arguments: [("0 9 * * *", ["fails"]), ("0 0 9 * * *", []), ("0 30 9 * *", ["warns"])] as [(JSON, [String])])
    func aSpecThatRunsAtOtherTimesFailsUnderTheServersProfileToo(spec: JSON, found: [String]) throws {
        let test = try world { $0.profile = .server }
        var job = Self.job
        job["spec"] = spec
        #expect(test.call("POST", "/jobs", [.object(job)]).status == 202)
        #expect(test.verdicts(of: .cronSecondsFirst) == found)
    }

    @Test func aRenewalNeverLowersTheCount() throws {
        let test = try world {
            $0.seed = .document(
                ["extends": "quickstart", "accounts": [["id": 123, "executionCount": 11_000]]], name: "seed")
        }
        try test.advance(by: "P40D")
        #expect(
            test.control("GET", "state").json["accounts"]?.arrayValue?.first { $0["id"] == 123 }?["executionCount"]
                == 11_000)
    }
}

extension TestWorld {
    /// What the quirk has meant for a test since the last call.
    func verdicts(of quirk: Quirk) -> [String] {
        world.shared.differences.takeNews().map(\.difference).filter { $0.name == quirk.name }.map {
            $0.failsTest ? "fails" : $0.isReproduced && $0.verdict == .warnsIfAbsent ? "strict" : "warns"
        }
    }
}
