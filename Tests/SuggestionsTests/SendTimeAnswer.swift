import CivilTime
import Scheduler0MockSuggestions
import Testing
import WireJSON

/// A request for send times: its recipients, and other members by the way to them (`options.suggestion_count`).
func sendTimeBody(_ recipients: [JSON] = [["id": "r1", "timezone": "UTC"]], _ members: JSONObject = [:]) -> JSON {
    var body: JSONObject = ["recipients": .array(recipients)]
    for (way, value) in members {
        let keys = way.split(separator: ".").map(String.init)
        guard keys.count == 2 else {
            body[way] = value
            continue
        }
        var group = body[keys[0]]?.objectValue ?? [:]
        group[keys[1]] = value
        body[keys[0]] = .object(group)
    }
    return .object(body)
}

/// The answer to a search, with short ways to what tests ask of it. Searches of tests start on Wednesday 2026-07-15 at
/// 14:10 UTC unless they say otherwise.
struct SendTimeAnswer {
    let data: JSON

    init(body: JSON) throws {
        let now = try #require(Instant(rfc3339: "2026-07-15T14:10:00Z"))
        data = try suggestSendTimes(body, now: now, requestID: "req_1").get()
    }

    init(_ recipients: [JSON] = [["id": "r1", "timezone": "UTC"]], _ members: JSONObject = [:]) throws {
        try self.init(body: sendTimeBody(recipients, members))
    }

    var suggestions: [JSON] { data["suggestions"]?.arrayValue ?? [] }
    var times: [String] { suggestions.compactMap { $0.string("send_at") } }
    /// `09:30`, by the clock of the answer.
    var hours: [String] { times.map { String($0.dropFirst(11).prefix(5)) } }
    var scores: [Double] { suggestions.compactMap { $0["score"]?.doubleValue } }

    func count(_ key: String) -> Int64? { data.at("search", key)?.intValue }
}

/// The suggestion for the one candidate at `time`, with its parts. By default that is the reference time too.
func scored(
    _ time: String, _ recipients: [JSON] = [["id": "r1", "timezone": "UTC"]], _ members: JSONObject = [:]
) throws -> JSON {
    var members = members
    members["options.reference_time"] = members["options.reference_time"] ?? .string(time)
    members["constraints.earliest_send_at"] = .string(time)
    members["options.suggestion_count"] = 1
    members["options.candidate_interval_minutes"] = 5
    members["options.include_score_breakdown"] = true
    let start = try #require(Instant(rfc3339: time))
    members["constraints.latest_send_at"] = .string((start + .minutes(4)).rfc3339())
    members["constraints.avoid_weekends"] = false
    let answer = try SendTimeAnswer(recipients, members)
    return try #require(answer.suggestions.first, "\(answer.data.prettyPrinted())")
}

extension SendTimeAnswer {
    /// A search for one recipient in UTC.
    init(_ members: JSONObject) throws { try self.init(body: sendTimeBody(members)) }
}

func sendTimeBody(_ members: JSONObject) -> JSON { sendTimeBody([["id": "r1", "timezone": "UTC"]], members) }
