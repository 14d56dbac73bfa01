import CivilTime
import Scheduler0MockSuggestions
import Testing
import WireJSON

@Suite("The search for send times")
struct SendTimeSearchTests {
    @Test("without settings: seven days from now in half hours, no weekends, three times, two hours apart")
    func defaults() throws {
        let answer = try SendTimeAnswer()
        #expect(
            answer.data["search"]?.text == """
                {"window_start":"2026-07-15T14:10:00Z","window_end":"2026-07-22T14:10:00Z",\
                "candidate_interval_minutes":30,"candidates_generated":336,"candidates_rejected":96,\
                "candidates_scored":240}
                """)
        #expect(answer.times == ["2026-07-15T14:30:00Z", "2026-07-16T09:30:00Z", "2026-07-16T11:30:00Z"])
        #expect(answer.suggestions.compactMap { $0["rank"]?.intValue } == [1, 2, 3])
        #expect(answer.suggestions.compactMap { $0.string("id") } == ["sts_001", "sts_002", "sts_003"])
        let whole = try SendTimeAnswer(["options.reference_time": "2026-07-15T14:00:00Z"])
        #expect(whole.count("candidates_generated") == 337)
    }

    @Test("the horizon counts from the reference time and is thirty days at most; a latest time has no bound")
    func horizon() throws {
        func end(_ members: JSONObject) throws -> String? {
            try SendTimeAnswer(members).data.string("search", "window_end")
        }
        #expect(try end(["options.search_horizon_days": 1]) == "2026-07-16T14:10:00Z")
        #expect(try end(["options.search_horizon_days": 400]) == "2026-08-14T14:10:00Z")
        #expect(try end(["constraints.earliest_send_at": "2026-08-01T00:00:00Z"]) == "2026-07-22T14:10:00Z")
        #expect(
            try end(["constraints.latest_send_at": "2026-08-24T00:00:00Z", "options.search_horizon_days": 2])
                == "2026-08-24T00:00:00Z")
        let endless = sendTimeBody(["constraints.latest_send_at": "9999-12-31T00:00:00Z"])
        guard case .failure(let problem) = suggestSendTimes(endless, now: Conversation.now, requestID: "r") else {
            Issue.record("searched eight thousand years")
            return
        }
        #expect(problem.data.string("field") == "constraints.latest_send_at")
    }

    @Test("any delay gives a window that can be written", arguments: [(Int64.min, 3), (.max, 0)])
    func extremeDelay(seconds: Int64, count: Int) throws {
        let answer = try SendTimeAnswer(["constraints.minimum_delay_seconds": .int(seconds)])
        #expect(answer.times.count == count)
        #expect(Instant(rfc3339: answer.data.string("search", "window_start") ?? "") != nil)
    }

    @Test("no suitable time is an answer, with what would help")
    func noCandidates() throws {
        let answer = try SendTimeAnswer([
            "constraints.earliest_send_at": "2026-07-18T00:00:00Z",
            "constraints.latest_send_at": "2026-07-19T12:00:00Z",
        ])
        #expect(answer.data["suggestions"] == [])
        #expect(answer.data.string("no_suggestion", "code") == "NO_VALID_CANDIDATES")
        #expect(
            answer.data.at("no_suggestion", "recommendations")?[0] == "Extend latest_send_at or search_horizon_days.")
        let past = try SendTimeAnswer(["constraints.latest_send_at": "2020-01-01T00:00:00Z"])
        #expect(past.count("candidates_generated") == 0)
        #expect(past.data.string("no_suggestion", "code") == "NO_VALID_CANDIDATES")
    }

    /// How often each code rejects one of the 24 hours of Thursday 2026-07-16.
    private func rejections(_ recipient: JSONObject, _ members: JSONObject = [:]) throws -> JSON? {
        var party: JSONObject = ["id": "r1", "timezone": "UTC"]
        for member in recipient { party[member.key] = member.value }
        var all: JSONObject = [
            "constraints.earliest_send_at": "2026-07-16T00:00:00Z",
            "constraints.latest_send_at": "2026-07-16T23:59:00Z", "options.candidate_interval_minutes": 60,
            "options.include_rejected_summary": true,
        ]
        for member in members { all[member.key] = member.value }
        return try SendTimeAnswer([.object(party)], all).data["rejected_summary"]
    }

    @Test("each rule rejects what it is about, only while it is on, and under every code that applies")
    func rejectionCodes() throws {
        let quiet: JSONObject = ["quiet_hours": ["start": "22:00", "end": "07:00"]]
        #expect(try rejections(quiet) == ["RECIPIENT_QUIET_HOURS": 9])
        #expect(try rejections(quiet, ["constraints.respect_quiet_hours": false]) == .none)
        let working: JSONObject = ["constraints.working_hours_only": true]
        #expect(try rejections([:], working) == ["RECIPIENT_OUTSIDE_WORKING_HOURS": 16])
        #expect(
            try rejections(quiet, working)?.text
                == #"{"RECIPIENT_OUTSIDE_WORKING_HOURS":16,"RECIPIENT_QUIET_HOURS":9}"#)
        let holiday: JSONObject = ["holiday_policy.dates": ["2026-07-16"], "constraints.avoid_holidays": true]
        #expect(try rejections([:], holiday) == ["HOLIDAY": 24])
        #expect(try rejections([:], ["holiday_policy.dates": ["2026-07-16"]]) == .none)
        let delay: JSONObject = [
            "options.reference_time": "2026-07-16T05:00:00Z", "constraints.minimum_delay_seconds": -10_800,
        ]
        #expect(try rejections([:], delay) == ["BELOW_MINIMUM_DELAY": 3])
        let sender: JSONObject = ["sender": ["timezone": "UTC", "quiet_hours": ["start": "00:00", "end": "06:00"]]]
        #expect(try rejections([:], sender) == ["SENDER_QUIET_HOURS": 6])
        #expect(try rejections(quiet, sender) == ["RECIPIENT_QUIET_HOURS": 3, "SENDER_QUIET_HOURS": 6])
        for policy in [["strategy": "majority"], ["minimum_recipient_coverage": 0.9]] as [JSON] {
            #expect(try rejections(quiet, ["group_policy": policy])?["INSUFFICIENT_RECIPIENT_COVERAGE"] == 9)
        }
    }

    @Test("availability blocks only where a free calendar is required, the sender's too")
    func availability() throws {
        func busy(_ id: String) -> JSONObject {
            [
                "sender": ["id": "me", "timezone": "UTC"], "constraints.require_calendar_free": true,
                "availability": [
                    [
                        "participant_id": .string(id),
                        "busy_intervals": [
                            ["start": "2026-07-16T10:00:00Z", "end": "2026-07-16T12:00:00Z"],
                            ["start": "2026-07-16T11:00:00Z", "end": "2026-07-16T13:30:00Z"], ["start": "later"],
                        ],
                    ]
                ],
            ]
        }
        #expect(try rejections([:], busy("r1")) == ["CALENDAR_BUSY": 4])
        #expect(try rejections([:], busy("me")) == ["CALENDAR_BUSY": 4])
        #expect(try rejections([:], busy("who")) == .none)
        var optional = busy("r1")
        optional["constraints.require_calendar_free"] = nil
        #expect(try rejections([:], optional) == .none)
    }

    @Test(
        "the group policy says how many recipients a time must suit",
        arguments: [
            ("all_recipients", nil, 0), ("all_recipients", 0.5, 2), ("primary_recipients", nil, 6),
            ("majority", nil, 2),
            ("majority", 0.3, 14), ("majority", 0, 24), ("best_effort", nil, 24),
        ] as [(String, Double?, Int64)])
    func coverage(strategy: String, minimum: Double?, expected: Int64) throws {
        func party(_ start: String, _ end: String, _ role: String = "") -> JSON {
            [
                "timezone": "UTC", "working_hours": ["start": .string(start), "end": .string(end)],
                "role": .string(role),
            ]
        }
        let answer = try SendTimeAnswer(
            [party("06:00", "12:00"), party("11:00", "17:00", "primary"), party("16:00", "20:00")],
            [
                "options.reference_time": "2026-07-16T00:00:00Z", "constraints.latest_send_at": "2026-07-16T23:00:00Z",
                "options.candidate_interval_minutes": 60, "constraints.working_hours_only": true,
                "group_policy.strategy": .string(strategy),
                "group_policy.minimum_recipient_coverage": minimum.map(JSON.double) ?? .null,
            ])
        #expect(answer.count("candidates_scored") == expected)
    }

    @Test("the best first, of equals the earliest; times too near to a better one only fill the gaps")
    func selection() throws {
        func hours(_ members: JSONObject) throws -> [String] {
            var all: JSONObject = [
                "constraints.earliest_send_at": "2026-07-16T13:00:00Z",
                "constraints.latest_send_at": "2026-07-16T16:00:00Z",
            ]
            for member in members { all[member.key] = member.value }
            return try SendTimeAnswer(all).hours
        }
        #expect(try hours(["options.suggestion_count": 2]) == ["13:00", "15:00"])
        #expect(try hours(["options.suggestion_count": 5]) == ["13:00", "15:00", "13:30", "14:00", "14:30"])
        #expect(
            try hours(["options.suggestion_count": 3, "options.minimum_suggestion_spacing_minutes": 60])
                == ["13:00", "14:00", "15:00"])
        #expect(
            try hours(["options.suggestion_count": 2, "options.diversify_suggestions": false]) == ["13:00", "13:30"])
    }

    @Test("labels say the day as the first recipient sees it")
    func labels() throws {
        func label(_ time: String, _ zone: String) throws -> String? {
            try scored(time, [["timezone": .string(zone)]], ["options.reference_time": "2026-07-15T14:10:00Z"]).string(
                "label")
        }
        #expect(try label("2026-07-15T16:00:00Z", "UTC") == "Today afternoon")
        #expect(try label("2026-07-16T11:55:00Z", "UTC") == "Tomorrow morning")
        #expect(try label("2026-07-20T16:00:00Z", "America/Los_Angeles") == "Monday morning")
        #expect(try label("2026-07-19T20:00:00Z", "Asia/Tokyo") == "Monday morning")
    }
}
