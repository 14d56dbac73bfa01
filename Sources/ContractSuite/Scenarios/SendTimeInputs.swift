import CivilTime
import WireJSON

/// Checks that each input of a request for send times has an effect. Scores are the server's own affair.
enum SendTimeInputs {
    private struct Input {
        /// The path of the field, such as `options/suggestion_count`.
        let field: String
        let value: JSON
        /// Other fields that the input needs.
        var given: [String: JSON] = [:]
        /// What must hold for each suggested time, written in UTC.
        var allows: @Sendable (String) -> Bool = { _ in true }
    }

    /// It is Tuesday morning, and the recipient works from 09:00 to 17:00.
    private static let request: JSON = [
        "recipients": [["id": "ann", "timezone": "UTC"]], "options": ["reference_time": "2036-03-04T09:00:00Z"],
    ]
    private static let busy: JSON = [
        [
            "participant_id": "ann",
            "busy_intervals": [["start": "2036-03-04T08:00:00Z", "end": "2036-03-04T12:00:00Z"]],
        ]
    ]
    private static let morning: JSON = ["start": "08:00", "end": "12:00"]
    /// The working hours of these two do not overlap.
    private static let apart: [String: JSON] = [
        "recipients": [["id": "ann", "timezone": "UTC"], ["id": "kim", "timezone": "Asia/Tokyo"]],
        "constraints/working_hours_only": true,
    ]

    private static let inputs: [Input] = [
        Input(field: "constraints/earliest_send_at", value: "2036-03-04T14:00:00Z") { $0 >= "2036-03-04T14" },
        Input(field: "constraints/latest_send_at", value: "2036-03-04T10:00:00Z") { $0 < "2036-03-04T10:01" },
        Input(field: "constraints/minimum_delay_seconds", value: 7_200) { $0 >= "2036-03-04T11" && $0 < "2036-03-08" },
        Input(field: "constraints/working_hours_only", value: true),
        Input(field: "constraints/avoid_weekends", value: false),
        Input(field: "constraints/avoid_holidays", value: true, given: ["holiday_policy/dates": ["2036-03-04"]]) {
            $0 > "2036-03-05"
        },
        Input(field: "constraints/require_calendar_free", value: true, given: ["availability": busy]) {
            $0 >= "2036-03-04T12"
        },
        Input(field: "constraints/respect_quiet_hours", value: false, given: ["recipients/quiet_hours": morning]),
        Input(field: "recipients/quiet_hours", value: morning) { $0 >= "2036-03-04T12" },
        Input(field: "recipients/timezone", value: "America/Denver", given: ["constraints/working_hours_only": true]) {
            $0 >= "2036-03-04T16"
        },
        Input(
            field: "recipients/working_hours", value: ["days": ["THU"], "start": "06:00", "end": "07:45"],
            given: ["constraints/working_hours_only": true]
        ) {
            $0 >= "2036-03-06T06" && $0 < "2036-03-06T08"
        },
        Input(
            field: "recipients/role", value: "primary",
            given: apart.merging(["group_policy/strategy": "primary_recipients"]) { $1 }),
        Input(field: "sender", value: ["timezone": "America/Denver"]),
        Input(field: "message/priority", value: "urgent"),
        Input(field: "preferences/preferred_recipient_windows", value: [["start": "15:00", "end": "16:00"]]),
        Input(field: "preferences/avoid_recipient_windows", value: [morning]),
        Input(
            field: "preferences/prefer_sender_recipient_overlap", value: false,
            given: ["sender/timezone": "America/Sao_Paulo"]),
        Input(field: "group_policy/strategy", value: "best_effort", given: apart),
        Input(field: "group_policy/minimum_recipient_coverage", value: 0.5, given: apart),
        Input(field: "options/suggestion_count", value: 5),
        Input(field: "options/candidate_interval_minutes", value: 60),
        Input(field: "options/search_horizon_days", value: 1),
        Input(field: "options/evaluate_send_now", value: false),
        Input(field: "options/diversify_suggestions", value: false),
        Input(field: "options/minimum_suggestion_spacing_minutes", value: 600),
        Input(field: "options/include_score_breakdown", value: true),
        Input(field: "options/include_rejected_summary", value: true),
        Input(field: "metadata", value: ["ticket": 12]),
    ]

    static func check(_ test: TestContext) async throws(Stop) {
        func result(_ body: JSON) async throws -> JSONObject {
            var data =
                try test.expect(await test.raw("POST", "/ai/suggestions/time", body), status: 200).data.objectValue
                ?? [:]
            for field in ["request_id", "warnings"] { data[field] = nil }
            return data
        }
        for input in inputs {
            let name = input.field.replacing("/", with: ".")
            try await test.check("\(name) has an effect", "suggestSendTimes") {
                let plain = input.given.reduce(request) { $0.setting($1.key[...], to: $1.value) }
                let without = try await result(plain)
                let with = try await result(plain.setting(input.field[...], to: input.value))
                try test.expect(with != without, "another result with \(name)", found: "the same")
                let times = (with["suggestions"]?.arrayValue ?? []).compactMap { $0["send_at"]?.instant?.rfc3339() }
                try test.expect(
                    !times.isEmpty && times.allSatisfy(input.allows), "times that obey \(name)", found: times)
            }
        }
    }
}

extension JSON {
    /// A copy with a value at a path such as `a/b`. In a list, the path continues in the first element.
    fileprivate func setting(_ path: Substring, to value: JSON) -> JSON {
        if path.isEmpty { return value }
        if let rows = arrayValue, let first = rows.first {
            return .array([first.setting(path, to: value)] + rows.dropFirst())
        }
        let key = String(path.prefix { $0 != "/" })
        var object = objectValue ?? [:]
        object[key] = field(key).setting(path.dropFirst(key.count + 1), to: value)
        return .object(object)
    }
}
