import CivilTime
import MockCore
import Synchronization
import WireJSON

/// Notices that an application which does not follow the world's clock has scheduled by its own during an advance.
final class OtherClock: WorldObserver {
    private let followers: ClockFollowers
    /// The first such date of the last advance, and the world's time when it came.
    private let found = Mutex<(date: Instant, at: Instant)?>(nil)

    init(beside followers: ClockFollowers) { self.followers = followers }

    /// Whether a date looks like the world's time plus a period, as one that is computed from `X-Mock-Now` does.
    static func isFromWorld(_ date: Instant, now: Instant, wall: Instant) -> Bool {
        let period = (date - now).milliseconds
        let isRound = period >= 0 && period.isMultiple(of: 60_000)
        return abs((now - wall).milliseconds) < 60_000 || isRound && period < abs((date - wall).milliseconds)
    }

    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {
        switch input.kind {
        case .control(_, let properties) where properties.effect == .advancesClock: found.withLock { $0 = nil }
        case .api(let call) where call.method != "GET" && turn.world.isAdvancing:
            guard followers.count == 0, found.withLock({ $0 == nil }) else { return }
            let now = turn.now
            let date = call.jobDates.first { $0 > .epoch && !Self.isFromWorld($0, now: now, wall: turn.wall) }
            if let date { found.withLock { $0 = (date, now) } }
        default: break
        }
    }

    /// `GET /__admin/clock/followers`.
    static func show(_ context: WorldCall, _ turn: WorldTurn) -> HandlerResult {
        var result: JSONObject = ["followers": .int(Int64(context.world.followers.count))]
        if let (date, at) = context.world.otherClock.found.withLock({ $0 }) {
            result["otherClock"] = ["date": .string(date.rfc3339()), "at": .string(at.rfc3339())]
        }
        return .response(ControlResponse.json(.object(result)))
    }
}

extension HTTPRequest {
    /// The dates of the jobs in the body, in either API.
    var jobDates: [Instant] {
        let json = (try? JSON.parse(body)) ?? .null
        return (json.arrayValue ?? [json]).flatMap { job in
            ["startDate", "endDate", "run_date", "start_date", "end_date"].compactMap { name in
                job[name]?.stringValue.flatMap { Instant(text: $0, in: .utc) }
            }
        }
    }
}
