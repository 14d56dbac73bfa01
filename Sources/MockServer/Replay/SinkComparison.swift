import MockCore
import WireJSON

/// Compares a recorded page of a sink's requests with the replayed sink, where their order has varied.
struct SinkComparison {
    private let recorded: JSON
    private let replayed: JSON
    /// All that the replayed sink holds. In another order, other requests are on the page.
    private let wholeSink: [JSON]
    private let limit: Int
    private let isClockFrozen: Bool

    /// Returns nil unless both bodies are pages of one sink.
    init?(of request: HTTPRequest, recorded: [UInt8], replayed: [UInt8], in world: World) {
        guard let old = try? JSON.parse(recorded), let new = try? JSON.parse(replayed),
            old["received"]?.arrayValue != nil, old["name"] == new["name"],
            let all = try? world.requests(atSink: new.plainText("name"))
        else { return nil }
        (self.recorded, self.replayed, wholeSink) = (old, new, all)
        limit = request.query("limit").flatMap { Int($0) } ?? ListQuery.defaultLimit
        isClockFrozen = world.isClockFrozen
    }

    /// Whether the pages differ only in the order of the jobs at those instants. Each job's requests keep their order.
    func differsOnly(in order: VariedOrder) -> Bool {
        let (old, new) = (Self.rows(of: recorded), Self.rows(of: replayed))
        guard ["total", "evicted"].allSatisfy({ recorded[$0] == replayed[$0] }),
            old.map({ $0.plainText("at") }) == new.map({ $0.plainText("at") })
        else { return false }
        func hasVaried(_ row: JSON) -> Bool { order.instants.contains(row.plainText("at")) }
        var unmatched = Dictionary(grouping: wholeSink.filter(hasVaried) + new.filter { !hasVaried($0) }, by: Self.run)
        return zip(old, new).allSatisfy { row, counterpart in
            guard hasVaried(row) || order.includesAllCopies else {
                return BodyComparison.differences(row, counterpart).isEmpty
            }
            let match = unmatched[Self.run(of: row)]?.firstIndex { Self.differences(row, $0).isEmpty }
            if let match { unmatched[Self.run(of: row)]?.removeFirst(match + 1) }
            return match != nil
        }
    }

    /// Whether the page was read while webhooks were arriving, and the sink has got each one that is on it.
    func wasReadEarly(in order: VariedOrder, byLongPoll: Bool) -> Bool {
        let isShorter = recorded["total"]?.intValue ?? 0 < replayed["total"]?.intValue ?? 0
        let hasRace = order.hasRace(at: replayed.plainText("name")[...]) || byLongPoll && isShorter
        return hasRace && hasRecordedWebhooks { _ in false }
    }

    /// Whether the sink has got each recorded webhook, apart from what the results of earlier attempts decide.
    ///
    /// - Parameter duringOtherStep: Whether another step may still have been sending webhooks when the page was read.
    func differsOnlyInResults(of order: VariedOrder, duringOtherStep: Bool) -> Bool {
        let (old, new) = (Self.rows(of: recorded), Self.rows(of: replayed))
        let total = Int(recorded["total"]?.intValue ?? 0)
        guard old.count == min(total, limit), hasRecordedWebhooks(apartFrom: { $0.dependsOnResults(in: order) })
        else { return false }
        let isWholeSink = old.count == total && new.count == wholeSink.count && recorded["evicted"] == nil
        guard isWholeSink, isClockFrozen, !duringOtherStep else { return true }
        // The results can change the number of copies and the times of retries, but not whether a job is called.
        let key = order.allowsRetries ? Self.job : Self.run
        return Set(old.map(key)).isSuperset(of: new.map(key))
    }

    private func hasRecordedWebhooks(apartFrom isExcused: (BodyDifference) -> Bool) -> Bool {
        let byJob = Dictionary(grouping: wholeSink, by: Self.job)
        return Self.rows(of: recorded).allSatisfy { row in
            byJob[Self.job(of: row), default: []].contains { Self.differences(row, $0).allSatisfy(isExcused) }
        }
    }

    private static func rows(of page: JSON) -> [JSON] { page["received"]?.arrayValue ?? [] }

    /// The beginning of the body, which has the job's ID.
    private static func job(of row: JSON) -> String { String(row.plainText("body").prefix { $0 != "," }) }

    private static func run(of row: JSON) -> String { row.plainText("at") + job(of: row) }

    private static func differences(_ recorded: JSON, _ replayed: JSON) -> [BodyDifference] {
        BodyComparison.differences(recorded, replayed).filter { $0.path != ["id"] }
    }
}

extension BodyDifference {
    /// Whether this part of a webhook changes if an earlier attempt or copy gets another response.
    func dependsOnResults(in order: VariedOrder) -> Bool {
        guard let field = path.last, !path.contains("data") else { return false }
        // If a sink refuses a wrong secret, it also gets a copy without one.
        if field == "lastExecutionStatus" || field == "x-webhook-secret" { return true }
        guard order.allowsRetries else { return false }
        // The number of earlier attempts decides which ones a fault gives copies.
        return field.hasPrefix("lastExecution") || ["at", "x-mock-now", "x-mock-urgent"].contains(field)
    }
}
