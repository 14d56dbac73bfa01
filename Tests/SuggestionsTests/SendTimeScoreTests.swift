import Testing
import WireJSON

@Suite("Scores of send times")
struct SendTimeScoreTests {
    private static let utc: JSON = ["id": "r1", "timezone": "UTC"]
    private static let working = "This falls within the recipient's working hours."
    private static let overlap = "It also overlaps with the sender's working hours."

    private func score(_ time: String, _ recipients: [JSON] = [utc], _ members: JSONObject = [:]) throws -> Double? {
        try scored(time, recipients, members)["score"]?.doubleValue
    }

    private func recipient(_ members: JSONObject) -> JSON {
        var all: JSONObject = ["id": "r1", "timezone": "UTC"]
        for member in members { all[member.key] = member.value }
        return .object(all)
    }

    @Test("a plain working hour has every part but urgency and a preferred window in full")
    func plain() throws {
        let found = try scored("2026-07-16T10:00:00Z", [Self.utc])
        #expect(
            found["score_breakdown"]?.text == """
                {"day_preference":0.05,"delay_preference":0.05,"message_priority":0.06,"penalties":0,\
                "preferred_recipient_window":0,"recipient_coverage":0.15,"recipient_working_hours":0.3,\
                "sender_recipient_overlap":0.15}
                """)
        #expect(found["score"]?.doubleValue == 0.76)
    }

    @Test("outside working hours the hours and the overlap are missing")
    func outside() throws {
        #expect(try score("2026-07-16T19:00:00Z") == 0.31)
    }

    @Test(
        "the priority counts a tenth",
        arguments: [("high", 0.78), ("HIGH", 0.78), ("normal", 0.76), ("low", 0.74)])
    func priorities(priority: String, expected: Double) throws {
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], ["message.priority": .string(priority)]) == expected)
    }

    @Test("a preferred window adds a fifth")
    func preferred() throws {
        let picky: JSONObject = ["preferences.preferred_recipient_windows": [["start": "14:00", "end": "16:00"]]]
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], picky) == 0.76)
        let found = try scored("2026-07-16T14:00:00Z", [Self.utc], picky)
        #expect(found["score"]?.doubleValue == 0.96)
        #expect(found["flags"] == ["SENDER_RECIPIENT_OVERLAP", "PREFERRED_RECIPIENT_WINDOW"])
        #expect(found.string("reason") == "\(Self.working) It matches a preferred recipient window. \(Self.overlap)")
    }

    @Test("the sender counts when there is one")
    func sender() throws {
        let away: JSONObject = ["sender": ["timezone": "Asia/Tokyo"]]
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], away) == 0.61)
        let alone: JSONObject = ["preferences.prefer_sender_recipient_overlap": false]
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], alone) == 0.61)
        let here = try scored("2026-07-16T10:00:00Z", [Self.utc], ["sender": ["timezone": "Europe/London"]])
        #expect(here["score"]?.doubleValue == 0.76)
        #expect(here["flags"] == ["SENDER_RECIPIENT_OVERLAP"])
        #expect(here.string("reason") == "\(Self.working) \(Self.overlap)")
        #expect(here.string("sender_local", "time") == "11:00")
    }

    @Test("shares of recipients count in part, and their penalties in full")
    func shares() throws {
        let tokyo: JSON = ["id": "r2", "timezone": "Asia/Tokyo"]
        let found = try scored("2026-07-16T10:00:00Z", [Self.utc, tokyo])
        #expect(found.at("score_breakdown", "recipient_working_hours")?.doubleValue == 0.15)
        #expect(found["score"]?.doubleValue == 0.54)
        #expect(found.at("score_breakdown", "sender_recipient_overlap")?.doubleValue == 0.08)
        let lunchInTokyo = try scored("2026-07-16T03:00:00Z", [Self.utc, tokyo])
        #expect(lunchInTokyo.at("score_breakdown", "penalties")?.doubleValue == 0.1)
    }

    @Test("the day is the first recipient's: Fridays half, weekends a fifth")
    func days() throws {
        #expect(try score("2026-07-17T10:00:00Z") == 0.74)
        let weekend = recipient(["working_hours": ["start": "09:00", "end": "17:00", "days": ["saturday", "Sun"]]])
        #expect(try score("2026-07-18T10:00:00Z", [weekend]) == 0.72)
    }

    @Test("the delay's part falls to 0 over the horizon", arguments: [(13, 0.05), (15, 0.03), (18, 0), (25, 0)])
    func delay(day: Int, expected: Double) throws {
        let search: JSONObject = ["options.reference_time": "2026-07-13T10:00:00Z", "options.search_horizon_days": 5]
        let found = try scored("2026-07-\(day)T10:00:00Z", [Self.utc], search)
        #expect(found.at("score_breakdown", "delay_preference")?.doubleValue == expected)
    }

    @Test(
        "what speaks against a time is taken off",
        arguments: [
            ("2026-07-16T12:00:00Z", 0.66), ("2026-07-16T12:55:00Z", 0.66), ("2026-07-16T13:00:00Z", 0.76),
            ("2026-07-16T16:30:00Z", 0.66), ("2026-07-16T16:25:00Z", 0.76), ("2026-07-16T16:55:00Z", 0.66),
            ("2026-07-16T09:00:00Z", 0.73), ("2026-07-16T09:10:00Z", 0.73), ("2026-07-16T09:15:00Z", 0.76),
            ("2026-07-17T14:55:00Z", 0.74), ("2026-07-17T15:00:00Z", 0.64),
        ])
    func penalties(time: String, expected: Double) throws {
        #expect(try score(time) == expected)
    }

    @Test(
        "the edges of quiet hours are avoided",
        arguments: [
            ("20:25", 0.31), ("20:30", 0.21), ("21:30", 0.21), ("21:35", 0.31), ("06:30", 0.21), ("06:35", 0.31),
        ])
    func quietEdges(clock: String, expected: Double) throws {
        let rested = recipient(["quiet_hours": ["start": "21:00", "end": "06:00"]])
        #expect(try score("2026-07-16T\(clock):00Z", [rested], ["constraints.respect_quiet_hours": false]) == expected)
    }

    @Test("an avoided window costs a tenth, once")
    func avoided() throws {
        let windows: JSONObject = [
            "preferences.avoid_recipient_windows": [
                ["start": "10:00", "end": "11:00"], ["start": "10:00", "end": "12:00"],
            ]
        ]
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], windows) == 0.66)
        #expect(try score("2026-07-16T13:00:00Z", [Self.utc], windows) == 0.76)
    }

    @Test("a pressing message loses by waiting more than two days")
    func late() throws {
        var search: JSONObject = ["message.priority": "high", "options.reference_time": "2026-07-14T10:00:00Z"]
        #expect(try score("2026-07-16T10:00:00Z", [Self.utc], search) == 0.77)
        #expect(try score("2026-07-16T10:05:00Z", [Self.utc], search) == 0.62)
        search["message.priority"] = "normal"
        #expect(try score("2026-07-16T10:05:00Z", [Self.utc], search) == 0.75)
    }

    @Test("a score is never below nothing")
    func clamped() throws {
        let worst = recipient([
            "quiet_hours": ["start": "12:40", "end": "12:50"], "working_hours": ["start": "01:00", "end": "02:00"],
        ])
        let found = try scored(
            "2026-07-17T12:30:00Z", [worst],
            [
                "preferences.avoid_recipient_windows": [["start": "12:00", "end": "13:00"]], "message.priority": "low",
                "sender": ["timezone": "UTC", "working_hours": ["start": "01:00", "end": "02:00"]],
            ])
        #expect(found["score"]?.doubleValue == 0)
        #expect(found.at("score_breakdown", "penalties")?.doubleValue == 0.3)
    }

    @Test("the first working hour is flagged")
    func flags() throws {
        #expect(try scored("2026-07-16T09:55:00Z")["flags"] == ["RECIPIENT_WORKDAY_START", "SENDER_RECIPIENT_OVERLAP"])
        #expect(try scored("2026-07-16T10:00:00Z")["flags"] == ["SENDER_RECIPIENT_OVERLAP"])
        #expect(try scored("2026-07-16T08:55:00Z")["flags"] == nil)
    }

    @Test("an urgent message is to be sent now, whatever the hour")
    func urgent() throws {
        let answer = try SendTimeAnswer([
            "message.priority": "urgent", "options.reference_time": "2026-07-18T03:20:00Z",
            "options.suggestion_count": 2, "constraints.avoid_weekends": false, "options.include_score_breakdown": true,
        ])
        let first = answer.suggestions[0]
        #expect(first.string("label") == "Send now")
        #expect(first["score"]?.doubleValue == 1)
        #expect(first["score_breakdown"]?.text == #"{"message_priority":0.1,"penalties":0}"#)
        #expect(first["flags"] == ["IMMEDIATE_SEND_RECOMMENDED", "URGENT_MESSAGE"])
        #expect(answer.times == ["2026-07-18T03:20:00Z", "2026-07-20T09:30:00Z"])
        #expect(answer.data.at("send_now", "recommended") == true)
        let alone = try SendTimeAnswer([
            "message.priority": "urgent", "constraints.latest_send_at": "2020-01-01T00:00:00Z",
        ])
        #expect(alone.times == ["2026-07-15T14:10:00Z"])
        #expect(alone.data["no_suggestion"] == nil)
    }

    @Test("to send now is recommended from .7")
    func sendNow() throws {
        func now(_ reference: String) throws -> JSON? {
            try SendTimeAnswer(["options.reference_time": .string(reference)]).data["send_now"]
        }
        #expect(try now("2026-07-16T10:07:00Z")?["recommended"] == true)
        #expect(try now("2026-07-16T10:07:00Z")?["score"]?.doubleValue == 0.76)
        #expect(try now("2026-07-16T03:00:00Z")?["recommended"] == false)
        #expect(try now("2026-07-17T16:45:00Z")?["score"]?.doubleValue == 0.53)
        #expect(try now("2026-07-18T10:00:00Z")?["score"]?.doubleValue == 0)
        let delayed = try SendTimeAnswer(["constraints.minimum_delay_seconds": 7200]).data
        #expect(delayed.at("send_now", "recipient_local_times")?[0]?["time"] == "16:10")
        #expect(try SendTimeAnswer(["options.evaluate_send_now": false]).data["send_now"] == nil)
    }
}
