import MockCore
import TestTraits
import Testing
import WireJSON

/// A job's endDate, and the warnings about the dates that a client sends.
@Suite struct JobEndTests {
    /// A monthly job whose last run is on 1 January, and whose end is on the 31st.
    private static let subscription: JSONObject = ["spec": "0 0 9 1 * *", "endDate": "2026-01-31T23:59:59Z"]

    @Test(arguments: Profile.allCases)
    func aJobThatIsExtendedBeforeItsEndGoesOn(profile: Profile) throws {
        let test = try TestWorld {
            $0.profile = profile
            $0.quirks = ["task-events-first": false]
        }
        let job = test.soundJob(Self.subscription)
        try test.advance(by: "P14D")
        #expect(test.get(job)["status"] == "active")
        #expect(test.update(job, ["endDate": "2026-03-01T09:00:00Z"]).status == 200)
        #expect(try test.advance(by: "P90D")["fired"] == 2)
        #expect(test.get(job)["status"] == "inactive")
    }

    @Test(
        .without("runs-after-end-date"),
        arguments: [
            (subscription, "P30D", "active"), (subscription, "P31D", "inactive"),
            (["spec": nil, "endDate": "2026-01-31T23:59:59Z"], "P1D", "inactive"),
        ] as [(JSONObject, String, JSON)])
    func aJobIsInactiveAfterItsEndOrItsOnlyRun(fields: JSONObject, span: String, status: JSON) throws {
        let test = try TestWorld()
        let job = test.soundJob(fields)
        #expect(try test.advance(by: span)["fired"] == 1)
        #expect(test.get(job)["status"] == status)
    }

    @Test func aPausedJobStaysPausedWhenItIsExtended() throws {
        let test = try TestWorld()
        let job = test.soundJob(Self.subscription)
        try test.advance(by: "P14D")
        for change in [["status": "inactive"], ["endDate": "2026-03-01T09:00:00Z"]] as [JSONObject] {
            #expect(test.update(job, change).status == 200)
        }
        #expect(try test.advance(by: "P90D")["fired"] == 0)
        #expect(test.get(job)["status"] == "inactive")
    }

    @Test func theEndSurvivesARestart() throws {
        let path = StateTests.database(true)
        var test = try TestWorld(database: path)
        let job = test.soundJob(Self.subscription)
        try test.advance(by: "P14D")
        test = try TestWorld()
        test = try TestWorld(database: path)
        #expect(test.get(job)["status"] == "active")
        try test.advance(by: "P31D")
        #expect(test.get(job)["status"] == "inactive")
    }

    @Test(
        .documented,
        arguments: [
            (["endDate": "2026-12-31T23:59:59Z"], ["runs-after-end-date"]),
            (["endDate": "2026-12-31T09:00:00Z"], []),
            (["endDate": "9999-12-31T23:59:59Z"], []),
            (["endDate": "2026-12-31T23:59:59Z", "status": "inactive"], []),
            (["endDate": "2026-12-31T23:59:59Z", "spec": nil], []),
            (["startDate": "2026-01-01T00:00:00Z", "spec": nil], ["past-dates-refused"]),
            (["startDate": "2026-01-01T00:00:01Z", "spec": nil], []),
        ] as [(JSONObject, [String])])
    func aWarningComesWithTheCreation(fields: JSONObject, expected: [String]) throws {
        let test = try TestWorld()
        #expect(test.soundJob(fields) == 1)
        #expect(test.differences == expected)
    }

    @Test(.documented) func anEndBetweenRunsWarnsWithTheUpdate() throws {
        let test = try TestWorld.keepingOmittedFields()
        #expect(test.update(test.soundJob(), ["endDate": "2026-12-31T23:59:59Z"]).status == 200)
        #expect(test.differences == ["runs-after-end-date"])
    }

    /// The job's last run is on 3 January, and the real server would run it again on the 4th. A nil deletes the job.
    @Test(
        .documented,
        arguments: [
            ("PT1H", [["endDate": "2027-01-05T09:00:00Z"]], nil),
            ("P2DT12H", [["endDate": "2026-01-05T09:00:00Z"]], nil),
            ("PT1H", [["endDate": "2026-01-06T20:00:00Z"]], "01-07"),
            ("P2DT12H", [["endDate": "2026-01-03T22:00:00Z"]], "01-04"), ("PT1H", [["data": "new"]], "01-04"),
            ("PT1H", [nil], nil), ("P3D", [nil], nil), ("P4D", [nil], "01-04"),
            ("P2DT12H", [["status": "inactive"]], nil),
            ("P2DT12H", [["status": "inactive"], ["status": "active"]], "01-04"),
            ("P2DT21H", [["endDate": "2026-01-05T09:00:00Z"]], "01-04"),
        ] as [(String, [JSONObject?], String?)])
    func theWarningOfALateRunFollowsTheJob(after span: String, changes: [JSONObject?], day: String?) throws {
        let test = try TestWorld()
        let job = test.soundJob(["endDate": "2026-01-03T20:00:00Z"])
        try test.advance(by: span)
        for change in changes {
            let response = change.map { test.update(job, $0) } ?? test.call("DELETE", "/jobs/1", ["deletedBy": "t"])
            #expect(response.status < 300)
        }
        let expected = day.map { "the real server runs job 1 once more after its endDate, at 2026-\($0)T09:00:00Z" }
        #expect(test.warning("runs-after-end-date")?["sentence"]?.stringValue == expected)
    }

    @Test(.documented, arguments: [("P2DT12H", true), ("P1DT12H", false)])
    func aJobThatIsResumedAfterItsEndWarnsUnlessItHasMissedARun(pausedAfter span: String, warns: Bool) throws {
        let test = try TestWorld.keepingOmittedFields()
        let job = test.soundJob(["endDate": "2026-01-03T20:00:00Z"])
        try test.advance(by: span)
        #expect(test.update(job, ["status": "inactive"]).status == 200)
        try test.advance(by: warns ? "PT9H" : "P1DT9H")
        #expect(test.update(job, ["status": "active"]).status == 200)
        #expect(test.differences == [warns ? "runs-after-end-date" : "idle-jobs-stay-idle"])
    }

    @Test(.documented) func aWarningNamesAJobToWhichItStillApplies() throws {
        let test = try TestWorld()
        for _ in 1...2 { test.soundJob(["endDate": "2026-01-03T20:00:00Z"]) }
        _ = test.world.takeDifferences()
        test.call("DELETE", "/jobs/1", ["deletedBy": "t"])
        #expect(test.warning("runs-after-end-date")?["sentence"]?.stringValue?.contains("job 2") == true)
        #expect(test.world.takeDifferences().map(\.count) == [-2, 2])
        test.call("DELETE", "/projects/123", ["deletedBy": "t"])
        #expect(test.differences == ["runs-after-end-date"])
    }

    @Test(.documented) func aLateRunThatHasHappenedOutlastsAnotherJobsWarning() throws {
        let test = try TestWorld()
        for end in ["2026-02-03T20:00:00Z", "2026-01-03T20:00:00Z"] as [JSON] { test.soundJob(["endDate": end]) }
        try test.advance(by: "P5D")
        for job in 1...2 { test.call("DELETE", "/jobs/\(job)", ["deletedBy": "t"]) }
        #expect(test.warning("runs-after-end-date")?["sentence"]?.stringValue?.contains("job 2") == true)
    }

    @Test(
        .documented, arguments: [("0 9 * * *", "UTC"), ("0 0 9 * * *", "Asia/Tokyo")] as [(JSON, JSON)], [false, true])
    func aJobOfABatchHidesNoWarningOfAnother(other: (spec: JSON, zone: JSON), isLast: Bool) throws {
        func job(_ spec: JSON, _ zone: JSON, _ start: JSON, _ end: JSON) -> JSON {
            [
                "projectId": 123, "executorId": 456, "createdBy": "t", "spec": spec, "timezone": zone,
                "startDate": start, "endDate": end,
            ]
        }
        let batch = [
            job(other.spec, other.zone, "2026-01-02T09:00:00Z", nil),
            job("0 0 9 * * *", "UTC", "2026-01-01T08:00:00Z", "2026-01-03T20:00:00Z"),
        ]
        let test = try TestWorld()
        #expect(test.call("POST", "/jobs", .array(isLast ? batch.reversed() : batch)).status == 202)
        #expect(Set(test.differences).isSuperset(of: ["runs-after-end-date", "first-run-at-start-date"]))
    }

    @Test func aStartAtThePresentInstantWarns() throws {
        let test = try TestWorld()
        #expect(test.soundJob(["startDate": "2026-01-01T00:00:00Z", "spec": nil]) == 1)
        #expect(test.differences == ["past-dates-refused"])
    }

    @Test(.documented, arguments: [("2026-01-04T14:00:00Z", []), ("2026-01-05T14:00:00Z", ["zulu-dates-are-local"])])
    func aDateFromAResponseIsNoDifference(end: String, expected: [String]) throws {
        let test = try TestWorld()
        var fields: JSONObject = [
            "timezone": "America/New_York", "startDate": "2026-01-01T09:00:00-05:00",
            "endDate": "2026-01-04T09:00:00-05:00",
        ]
        #expect(test.get(test.soundJob(fields))["endDate"] == "2026-01-04T14:00:00Z")
        fields["endDate"] = .string(end)
        test.soundJob(fields)
        #expect(test.differences == expected)
    }

    @Test func theDatesOfASeedGetNoWarning() throws {
        let test = try TestWorld()
        let jobs: JSON = [
            ["executorId": 456, "startDate": "2026-01-01T00:00:00Z"],
            [
                "executorId": 456, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z",
                "endDate": "2026-12-31T23:59:59Z",
            ],
        ]
        #expect(test.control("PUT", "state", ["extends": "quickstart", "jobs": jobs]).status == 204)
        #expect(test.differences == [])
    }
}
