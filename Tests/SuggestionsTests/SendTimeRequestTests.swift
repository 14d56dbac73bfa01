import CivilTime
import Scheduler0MockSuggestions
import Testing
import WireJSON

@Suite("Requests for send times")
struct SendTimeRequestTests {
    private static let berlin: JSON = ["id": "r1", "timezone": "Europe/Berlin"]

    private func problem(_ body: JSON) throws -> SendTimeProblem {
        switch suggestSendTimes(body, now: Conversation.now, requestID: "req_1") {
        case .success(let data): throw UnexpectedAnswer(data: data)
        case .failure(let problem): return problem
        }
    }

    private struct UnexpectedAnswer: Error {
        let data: JSON
    }

    private static let rfc3339 = "must be an RFC3339 timestamp"
    private static let refusals: [(recipients: [JSON], members: JSONObject, code: String, field: String, String)] = [
        ([], [:], "MISSING_RECIPIENTS", "recipients", "at least one recipient is required"),
        (
            Array(repeating: berlin, count: 101), [:], "TOO_MANY_RECIPIENTS", "recipients",
            "a maximum of 100 recipients is allowed"
        ),
        (
            [berlin], ["sender": ["timezone": "PST"]], "INVALID_TIMEZONE", "sender.timezone",
            "sender has an invalid IANA timezone"
        ),
        (
            [berlin, ["id": "r2", "display_name": "Bob"]], [:], "MISSING_TIMEZONE", "recipients[1].timezone",
            "recipient r2 is missing a timezone"
        ),
        (
            [["display_name": "Bob", "timezone": "Mars/Base"]], [:], "INVALID_TIMEZONE", "recipients[0].timezone",
            "recipient Bob has an invalid IANA timezone"
        ),
        (
            [["timezone": ""]], [:], "MISSING_TIMEZONE", "recipients[0].timezone",
            "recipient recipients[0] is missing a timezone"
        ),
        (
            [berlin], ["options.candidate_interval_minutes": 20], "UNSUPPORTED_CANDIDATE_INTERVAL",
            "options.candidate_interval_minutes", "candidate_interval_minutes must be one of 5, 10, 15, 30, or 60"
        ),
        (
            [berlin], ["options.suggestion_count": 11], "INVALID_SUGGESTION_COUNT", "options.suggestion_count",
            "suggestion_count must be between 1 and 10"
        ),
        (
            [berlin], ["options.search_horizon_days": 0], "INVALID_SEARCH_HORIZON", "options.search_horizon_days",
            "search_horizon_days must be at least 1"
        ),
        (
            [berlin], ["options.reference_time": "2026-07-15"], "INVALID_REFERENCE_TIME", "options.reference_time",
            "reference_time \(rfc3339)"
        ),
        (
            [berlin], ["constraints.earliest_send_at": "soon"], "INVALID_SEARCH_WINDOW", "constraints.earliest_send_at",
            "earliest_send_at \(rfc3339)"
        ),
        (
            [berlin], ["constraints.latest_send_at": "soon"], "INVALID_SEARCH_WINDOW", "constraints.latest_send_at",
            "latest_send_at \(rfc3339)"
        ),
        (
            [berlin],
            [
                "constraints.earliest_send_at": "2026-07-16T12:00:00+02:00",
                "constraints.latest_send_at": "2026-07-16T10:00:00Z",
            ], "INVALID_SEARCH_WINDOW", "constraints.latest_send_at",
            "latest_send_at must be later than earliest_send_at"
        ),
        (
            [berlin], ["group_policy.minimum_recipient_coverage": 1.5], "INVALID_RECIPIENT_COVERAGE",
            "group_policy.minimum_recipient_coverage", "minimum_recipient_coverage must be between 0.0 and 1.0"
        ),
        (
            [berlin], ["message.text": .string(String(repeating: "\u{E9}", count: 5001))], "MESSAGE_TOO_LONG",
            "message.text", "message text exceeds 10000 characters"
        ),
        (
            [berlin], ["availability": [[:], ["busy_intervals": .array(Array(repeating: [:], count: 1001))]]],
            "TOO_MANY_BUSY_INTERVALS", "availability[1].busy_intervals",
            "a maximum of 1000 busy intervals is allowed for each participant"
        ),
    ]

    @Test("every refusal has its code, its words and the way to the field", arguments: refusals.indices)
    func refusal(row: Int) throws {
        let (recipients, members, code, field, message) = Self.refusals[row]
        let problem = try problem(sendTimeBody(recipients, members))
        #expect(problem.status == 400)
        #expect(problem.data == ["code": .string(code), "message": .string(message), "field": .string(field)])
    }

    @Test("of several faults the first of the table answers")
    func order() throws {
        // Each row's fault beside those of all the rows after it.
        let codes = Self.refusals.map(\.code)
        for (row, refusal) in Self.refusals.enumerated() where row >= 6 {
            var members = JSONObject()
            for later in Self.refusals[row...].reversed() {
                for member in later.members { members[member.key] = member.value }
            }
            #expect(try problem(sendTimeBody(refusal.recipients, members)).data.string("code") == codes[row])
        }
    }

    @Test("a wrong type is refused in the words of Go's decoder, before any other fault")
    func wrongTypes() throws {
        func words(_ body: JSON) throws -> String? {
            let problem = try problem(body)
            #expect(problem.status == 422)
            return problem.data.stringValue
        }
        let field = "json: cannot unmarshal"
        #expect(try words([]) == "\(field) array into Go value of type models.SendTimeRequest")
        #expect(
            try words(sendTimeBody([["timezone": 5]]))
                == "\(field) number into Go struct field SendTimeParticipant.recipients.timezone of type string")
        #expect(
            try words(sendTimeBody([], ["options.suggestion_count": "3"]))
                == "\(field) string into Go struct field SendTimeOptions.options.suggestion_count of type int")
    }

    @Test("what the contract does not refuse is accepted")
    func tolerated() throws {
        let plain = try SendTimeAnswer([Self.berlin]).suggestions
        for (member, value) in [
            ("message.priority", "asap"), ("group_policy.strategy", "most"), ("message.channel", "email"),
            ("suggestion_count", 11), ("reference_time", "soon"), ("constraints.suggestion_count", 99),
            ("options.reference_time", ""),
        ] as [(String, JSON)] {
            #expect(try SendTimeAnswer([Self.berlin], [member: value]).suggestions == plain, "\(member)")
        }
        let blank = try SendTimeAnswer([Self.berlin], ["sender": ["timezone": ""]])
        #expect(blank.data["suggestions"]?[0]?.string("sender_local", "timezone") == "")
        let hours: JSON = [
            "id": "r1", "timezone": "Europe/Berlin", "working_hours": ["start": "nine", "end": "17:00"],
        ]
        #expect(try SendTimeAnswer([hours]).suggestions == plain)
    }

    @Test(
        "a window suits so many hours of a week when it is read leniently, and strictly",
        arguments: [
            ("working_hours", ["start": "22:00", "end": "06:00"], 40, 0),
            ("working_hours", ["start": "07:00", "end": "24:00"], 85, 50),
            ("working_hours", ["start": "10:00:00", "end": "12:00"], 10, 10),
            ("working_hours", ["start": "10:00", "end": "11:00 AM"], 35, 5),
            ("working_hours", ["start": "09:00", "end": "17:00", "days": ["Monday", "tue"]], 16, 8),
            ("working_hours", ["start": "7:00", "end": "5pm"], 50, 50),
            ("working_hours", ["start": "22:00"], 0, 0), ("working_hours", ["days": ["xyz"]], 0, 0),
            ("quiet_hours", ["start": "16:00", "end": "10:00"], 30, 30),
            ("quiet_hours", ["start": "09:00", "end": "10:00", "days": ["MON"]], 39, 35),
        ] as [(String, JSON, Int64, Int64)])
    func windows(key: String, window: JSON, lenient: Int64, strict: Int64) throws {
        let search: JSONObject = [
            "options.reference_time": "2026-07-15T14:10:00Z", "options.candidate_interval_minutes": 60,
            "constraints.working_hours_only": true, "constraints.avoid_weekends": false,
        ]
        let body = sendTimeBody([["timezone": "UTC", key: window]], search)
        for (isStrict, hours) in [(false, lenient), (true, strict)] {
            var asked: [String] = []
            let result = suggestSendTimes(body, now: Conversation.now, requestID: "req_1") { pointer in
                asked.append(pointer)
                return isStrict
            }
            #expect(try result.get().at("search", "candidates_scored") == .int(hours))
            #expect(try result.get()["warnings"]?.arrayValue?.isEmpty == (key == "working_hours"))
            #expect(asked == (lenient == strict ? [] : ["/recipients/0/\(key)"]))
        }
    }

    // MARK: Answers

    private static let full = sendTimeBody(
        [berlin, ["timezone": "Europe/Paris"]],
        [
            "sender": [
                "id": "me", "timezone": "America/New_York", "working_hours": ["start": "08:00", "end": "16:00"],
            ],
            "options.reference_time": "2026-07-15T10:10:00-04:00", "constraints.avoid_holidays": true,
            "metadata": ["campaign": "c1", "tags": [1, nil]],
        ])

    @Test("every key stands in its place; breakdown and summary come when they are asked for")
    func keys() throws {
        let data = try SendTimeAnswer(body: Self.full).data
        #expect(
            data.objectValue?.keys == [
                "request_id", "reference_time", "policy", "engine", "suggestions", "search", "send_now", "warnings",
                "metadata",
            ])
        #expect(data["reference_time"] == "2026-07-15T10:10:00-04:00")
        #expect(data["metadata"]?.text == #"{"campaign":"c1","tags":[1,null]}"#)
        let first = try #require(data["suggestions"]?[0])
        #expect(
            first.objectValue?.keys == [
                "id", "send_at", "label", "score", "rank", "reason", "sender_local", "recipient_local_times",
                "coverage", "flags",
            ])
        #expect(first.string("send_at")?.hasSuffix("Z") == true)
        #expect(first["sender_local"]?.objectValue?.keys == ["datetime", "timezone", "day", "time"])
        #expect(first["recipient_local_times"]?[1]?["recipient_id"] == "recipient_1")
        let more = try SendTimeAnswer(
            [Self.berlin], ["options.include_score_breakdown": true, "options.include_rejected_summary": true])
        #expect(more.suggestions[0]["score_breakdown"] != nil)
        #expect(more.data["rejected_summary"] == ["WEEKEND": 96])
    }

    @Test("who has no working hours, and holidays that nobody named, are warned of")
    func warnings() throws {
        let warnings = try SendTimeAnswer(body: Self.full).data["warnings"]?.arrayValue ?? []
        #expect(warnings.map { $0.string("participant_id") } == [nil, "r1", nil])
        #expect(warnings.first?.string("code") == "HOLIDAY_POLICY_UNAVAILABLE")
        let sender = try SendTimeAnswer([Self.berlin], ["sender": ["id": "me", "timezone": "UTC"]])
        #expect(sender.data["warnings"]?[0]?["participant_id"] == "me")
    }

    @Test("the same request gives the same bytes, and the clock only fills in for a missing reference time")
    func deterministic() throws {
        let early = try #require(Instant(rfc3339: "2026-01-01T00:00:00Z"))
        func bytes(_ body: JSON, _ now: Instant) throws -> [UInt8] {
            try suggestSendTimes(body, now: now, requestID: "req_1").get().serialized()
        }
        #expect(try bytes(Self.full, Conversation.now) == bytes(Self.full, early))
        #expect(try bytes(sendTimeBody(), Conversation.now) != bytes(sendTimeBody(), early))
    }
}
