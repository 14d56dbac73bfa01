import TestTraits
import Testing
import WireJSON

@testable import MockCore

/// Runs each quirk's scenario with the quirk off and on.
@Suite struct QuirkTests {
    private func world(_ quirk: Quirk, isOn: Bool) throws -> TestWorld {
        try TestWorld {
            ($0.profile, $0.apiLevel, $0.deliveries) = (.documented, .v1_0, .simulated)
            if quirk == .systemAccountUnchecked { $0.seed = .empty }
            if isOn { $0.quirks = [quirk.name: true] }
        }
    }

    /// Flask quirks are tested with that API, and those that only warn in `IntegrationTests/e2e/differences/test_observed.py`.
    @Test(arguments: Quirk.allCases.filter { $0.facts.evidence != .flask && $0.facts.reproduced != .never })
    func aQuirkChangesTheOutcomeWhenOnAndIsReportedWhenOff(_ quirk: Quirk) throws {
        let documented = try world(quirk, isOn: false)
        let real = try world(quirk, isOn: true)
        let (here, there) = (try documented.meet(quirk), try real.meet(quirk))
        #expect(here != there)
        #expect(
            documented.differences.contains(quirk.warnedAs.name) == quirk.facts.isReported, "\(documented.differences)")
        #expect(!real.differences.contains(quirk.name))
        // Strict mode fails on the same under every profile.
        let reproduced = real.world.shared.differences.takeNews().filter(\.difference.isReproduced).map(
            \.difference.name)
        if quirk.facts.reproduced == .from(.lenient) {
            #expect(reproduced.contains(quirk.name) == quirk.facts.isReported)
        }
        #expect(documented.world.triggeredQuirks == [])
        #expect(real.world.triggeredQuirks == [quirk])
    }

    @Test func aPortableClientGetsNoDifferences() throws {
        let test = try TestWorld { $0.deliveries = .simulated }
        let project = test.call("POST", "/projects", ["name": "p", "description": "d", "createdBy": "t"]).data
        let job = test.soundJob(["projectId": project["id"] ?? 0])
        _ = test.call("GET", "/jobs")
        try test.advance(by: "P7D")
        let update: JSON = ["projectId": project["id"] ?? 0, "modifiedBy": "t", "spec": "0 0 9 * * *", "data": "new"]
        _ = test.call("PUT", "/jobs/\(job)", update)
        _ = test.call("GET", "/executions?limit=100&orderBy=dateCreated&orderDirection=ASC")
        _ = test.call("DELETE", "/jobs/\(job)", ["deletedBy": "t"])
        _ = test.call("GET", "/jobs/999")
        #expect(test.differences == [])
    }

    @Test(.documented) func aResponseNamesItsDifferences() throws {
        let test = try TestWorld()
        let response = test.call("GET", "/executors/99")
        #expect(response.headers.first { $0.name == "X-Mock-Differs" }?.value == "unknown-executor-is-zero")
        #expect(
            response.differences.map(\.sentence) == [
                "the real server returns 200: an executor with id 0 and empty values"
            ]
        )
        _ = test.call("GET", "/executors/98")
        let reported = test.control("GET", "differences").json["differences"]
        #expect(reported?[0]?["count"] == 2)
        #expect(reported?[0]?["instead"] == "Treat an executor with id 0 as not found.")
    }

    @Test func theSpecOfFiveFieldsIsExplained() throws {
        let test = try TestWorld { $0.deliveries = .simulated }
        test.soundJob(["spec": "0 9 * * *"])
        let sentence = test.control("GET", "differences").json["differences"]?[0]?["sentence"]?.stringValue
        #expect(
            sentence == """
                spec `0 9 * * *`: the real server reads seconds first (second 0, minute 9, hour *, day of month *, \
                month *) and would run it 24 times a day, not 1; `0 0 9 * * *` is the same in both
                """)
    }

    @Test func aRefusedRequestOnlyWarns() throws {
        let test = try TestWorld()
        #expect(
            test.call("POST", "/jobs", [["projectId": 123, "timezone": "Mars", "spec": "0 9 * * *"]]).status == 400)
        #expect(test.verdicts(of: .cronSecondsFirst) == ["warns"])
    }
}

/// Checks `/__admin/settings`, which changes a running world's options.
@Suite struct SettingsTests {
    @Test func omittedSettingsKeepTheirValuesUntilAReset() throws {
        let test = try TestWorld()
        #expect(
            test.control("GET", "settings").text
                == #"{"apiLevel":"1.0","profile":"lenient","quirks":{},"deliveries":"live","apiLevelIsAssumed":true}"#)
        _ = test.control("PUT", "settings", ["profile": "server", "quirks": ["executor-required": false]])
        #expect(
            test.control("PUT", "settings", ["deliveries": "simulated"]).text
                == #"{"apiLevel":"1.0","profile":"server","quirks":{"executor-required":false},"deliveries":"simulated","#
                + #""apiLevelIsAssumed":true}"#
        )
        #expect(test.control("POST", "reset").status == 204)
        #expect(test.control("GET", "settings").json["profile"] == "lenient")
    }

    /// Documented: product decisions, section 5 (settings belong to the world).
    @Test func settingsAreKeptInSnapshotsTheDatabaseAndTheState() throws {
        let path = StateTests.database(true)
        let settings: JSON = ["apiLevel": "1.2", "quirks": ["cron-seconds-first": true]]
        let shown =
            #"{"apiLevel":"1.2","profile":"lenient","quirks":{"cron-seconds-first":true},"deliveries":"live"}"#
        let state: JSON
        do {
            let test = try TestWorld(database: path)
            _ = test.control("PUT", "settings", settings)
            test.soundJob(["spec": "0 59 23 * *"])
            _ = test.control("PUT", "snapshots/before")
            _ = test.control("PUT", "settings", ["profile": "server"])
            #expect(test.control("POST", "snapshots/before/restore").status == 204)
            #expect(test.control("GET", "settings").text == shown)
            state = test.control("GET", "state").json
        }
        let again = try TestWorld(database: path)
        #expect(again.control("GET", "settings").text == shown)
        let other = try TestWorld()
        #expect(other.control("PUT", "state", state).status == 204)
        #expect(other.control("GET", "settings").text == shown)
        #expect(other.control("GET", "state").json == state)
        #expect(other.control("POST", "reset").status == 204)
        #expect(other.control("GET", "settings").json["apiLevel"] == "1.0")
    }

    @Test func settingTheClockOfAFreshWorldKeepsItsSettings() throws {
        let test = try TestWorld()
        _ = test.control("PUT", "settings", ["profile": "server"])
        _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2020-05-05T00:00:00Z"])
        #expect(test.call("GET", "/projects/123").data["dateCreated"] == "2020-05-05T00:00:00Z")
        #expect(test.control("GET", "settings").json["profile"] == "server")
        #expect(test.call("GET", "/executors/99").status == 200)
    }

    @Test func aStateWithWrongSettingsChangesNothing() throws {
        let test = try TestWorld()
        let response = test.control("PUT", "state", ["settings": ["quirks": ["cron": true]]])
        #expect(response.status == 400)
        #expect(response.json["error"] == "at /settings: unknown quirk \"cron\"")
        #expect(test.call("GET", "/projects/123").status == 200)
    }

    @Test(.without("first-run-at-start-date")) func changingAQuirkReplansExistingJobs() throws {
        let test = try TestWorld { $0.deliveries = .simulated }
        let job = test.soundJob(["spec": "0 9 * * *"])
        #expect(test.explain(job, count: 2)["next"] == ["2026-01-01T09:00:00Z", "2026-01-02T09:00:00Z"])
        _ = test.control("PUT", "settings", ["quirks": ["cron-seconds-first": true]])
        #expect(test.explain(job, count: 2)["next"] == ["2026-01-01T09:09:00Z", "2026-01-01T10:09:00Z"])
    }

    @Test(
        arguments: [
            (["profile": "real"], "profile \"real\" is not one of documented, lenient, realistic, server, default"),
            (["quirks": ["cron": true]], "unknown quirk \"cron\""),
            (["quirks": ["zero-dates": 1]], "quirks.zero-dates is not true or false"),
            (["level": "1.2"], "unknown member \"level\""),
        ] as [(JSON, String)])
    func anInvalidSettingGets400WithTheReason(body: JSON, error: String) throws {
        let test = try TestWorld()
        let response = test.control("PUT", "settings", body)
        #expect(response.status == 400)
        #expect(response.json["error"] == .string(error))
    }

    @Test func settingsThatWouldInvalidateAJobsSpecAreRejected() throws {
        let test = try TestWorld { $0.deliveries = .simulated }
        test.soundJob(["spec": "0 9 * * MON"])
        let response = test.control("PUT", "settings", ["profile": "server"])
        #expect(response.status == 409)
        #expect(test.control("GET", "settings").json["profile"] == "lenient")
    }
}

extension Quirk {
    /// Where a spec of five fields is not refused, the warning is about how it is read.
    var warnedAs: Quirk { self == .fiveFieldsRefused ? .cronSecondsFirst : self }
}
