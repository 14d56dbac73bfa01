package import CivilTime
package import WireJSON

/// What a fault does. Each place that can fail has its own effect type and asks only for faults of that type, so one
/// matching mechanism serves all places.
package protocol FaultEffect: Sendable {
    /// The conditions that `where` may use for a fault with this effect.
    static var conditions: [FaultCondition] { get }
}

/// A field of a fault's `where` filter.
package enum FaultCondition: String, CaseIterable, Sendable {
    case method, path, operation, job, executor, task
}

/// The properties of a request, run or task that a fault's `where` filter is matched against.
package typealias FaultSubject = [FaultCondition: [JSON]]

/// How often a fault applies, and to what. Documented: product decisions, section 8.
package struct FaultRule: Sendable {
    /// The maximum number of times that the fault applies, or nil for no limit.
    package var times: Int64?
    /// The number of matches to skip before the fault applies.
    package var after: Int64 = 0
    /// After the skipped matches, the fault applies to every n-th one.
    package var every: Int64 = 1
    package var chance = 1.0
    /// How long the fault lasts on the world's clock, or nil for no limit.
    package var lasts: Span?
    package var place: [FaultCondition: JSON] = [:]

    /// A subject with this among its methods matches only the rules that name its method.
    package static let namedOnly = JSON.null

    package init() {}

    package func matches(_ subject: FaultSubject) -> Bool {
        if subject[.method]?.contains(Self.namedOnly) == true, place[.method] == .none { return false }
        return place.allSatisfy { condition, wanted in
            (subject[condition] ?? []).contains { found in
                guard condition == .path, let pattern = wanted.stringValue, let path = found.stringValue else {
                    return found == wanted
                }
                return PathPattern(pattern).overlaps(path)
            }
        }
    }
}

/// A fault that is switched on.
package struct ActiveFault: Sendable {
    package let name: String
    package let effect: any FaultEffect
    package let rule: FaultRule
    /// The fault's catalogue name, parameters and conditions, as the control API lists them.
    package let setting: JSONObject
    /// When the fault was switched on, on the world's clock.
    package var since: Instant
    package var matched: Int64 = 0
    package var applied: Int64 = 0

    package init(name: String, effect: any FaultEffect, rule: FaultRule, setting: JSONObject, since: Instant) {
        self.name = name
        self.effect = effect
        self.rule = rule
        self.setting = setting
        self.since = since
    }

    /// Whether the matches that `after` skips have passed.
    package var hasBegun: Bool { matched >= rule.after }

    /// Whether the fault has begun and has not ended.
    package func isInEffect(at now: Instant) -> Bool { hasBegun && left(at: now) != 0 }

    /// How many more times the fault may apply, or nil for no limit.
    package func left(at now: Instant) -> Int64? {
        if let lasts = rule.lasts, now >= since + lasts { return 0 }
        return rule.times.map { max(0, $0 - applied) }
    }

    package func json(at now: Instant) -> JSON {
        var object: JSONObject = ["name": .string(name)]
        for member in setting { object.append(member.key, member.value) }
        object.append("since", .string(since.rfc3339()))
        object.append("matched", .int(matched))
        object.append("applied", .int(applied))
        object.append("left", left(at: now).map(JSON.int) ?? .null)
        return .object(object)
    }
}

/// One application of a fault to a request, run, task or webhook.
package struct AppliedFault<Effect> {
    package let name: String
    package let effect: Effect
    /// How many times the fault has applied, including this time.
    package let number: Int64
    /// A seeded random number in `0..<1`, for effects that vary, such as jitter.
    package let chance: Double
}

/// Holds a world's active faults and decides when one applies.
///
/// Random choices depend only on the random seed, the fault's name and its match count, so a repeated test gets the
/// same faults.
package struct Faults {
    package private(set) var active: [ActiveFault] = []
    /// Whether the faults or their counters have changed since they were last stored.
    package private(set) var hasNews = false
    /// The names of the faults that have applied since `forgetTriggered`.
    package private(set) var triggered: [String] = []
    /// It is part of this value, so that code which takes back the counters of a request takes back its entries too.
    var ledger = SetUpLedger()
    private let seed: UInt64

    package init(seed: UInt64) { self.seed = seed }

    package var isEmpty: Bool { active.isEmpty }

    package func json(at now: Instant) -> JSON { .array(active.map { $0.json(at: now) }) }

    // MARK: Switching

    package mutating func switchOn(_ fault: ActiveFault) {
        if let index = active.firstIndex(where: { $0.name == fault.name }) {
            active[index] = fault
        } else {
            active.append(fault)
        }
        hasNews = true
    }

    package mutating func switchOff(_ name: String) {
        hasNews = hasNews || active.contains { $0.name == name }
        active.removeAll { $0.name == name }
        ledger.remove(.fault(name))
    }

    /// Replaces the active faults with ones that are already stored.
    package mutating func load(_ faults: [ActiveFault]) {
        (active, hasNews) = (faults, false)
        ledger.noteReset(keeping: faults)
    }

    /// Restarts each fault's duration at `now`, because the world's clock has been set to another date.
    package mutating func restart(at now: Instant) {
        for index in active.indices { active[index].since = now }
        ledger.changeCurrent { $0.since = now }
        hasNews = !active.isEmpty
    }

    mutating func noteKept() { hasNews = false }

    package mutating func forgetTriggered() { triggered = [] }

    // MARK: Deciding

    /// Returns the first fault of this kind that applies to the subject, and counts it as applied. `concerns` excludes
    /// faults that would have no effect, so that they are not used up.
    package mutating func trigger<Effect: FaultEffect>(
        _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject, where concerns: (Effect) -> Bool = { _ in true }
    ) -> AppliedFault<Effect>? {
        for index in active.indices {
            if let found = trigger(index, kind, at: now, subject, concerns) { return found }
        }
        return nil
    }

    /// Like `trigger`, but for all faults of this kind that apply, in the order in which they were switched on.
    package mutating func triggerAll<Effect: FaultEffect>(
        _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject
    ) -> [AppliedFault<Effect>] {
        active.indices.compactMap { trigger($0, kind, at: now, subject) { _ in true } }
    }

    /// The effect of the first fault of this kind that has not ended. This ignores `where` and counts no match.
    package func current<Effect: FaultEffect>(_ kind: Effect.Type, at now: Instant) -> Effect? {
        active.lazy.filter { $0.left(at: now) != 0 }.compactMap { $0.effect as? Effect }.first
    }

    private mutating func trigger<Effect: FaultEffect>(
        _ index: Int, _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject, _ concerns: (Effect) -> Bool
    ) -> AppliedFault<Effect>? {
        let fault = active[index]
        let rule = fault.rule
        guard let effect = fault.effect as? Effect, fault.left(at: now) != 0, concerns(effect), rule.matches(subject)
        else { return nil }
        hasNews = true
        if fault.matched < Int64.max { active[index].matched += 1 }
        ledger.noteMatch(of: fault.name)
        let place = active[index].matched - rule.after
        guard place > 0, place % rule.every == 0,
            SeededNumbers.chance(seed: seed, purpose: "fault|\(fault.name)", active[index].matched) < rule.chance
        else { return nil }
        if fault.applied < Int64.max { active[index].applied += 1 }
        triggered.append(fault.name)
        ledger.noteApplication(of: fault.name)
        return AppliedFault(
            name: fault.name, effect: effect, number: active[index].applied,
            chance: SeededNumbers.chance(seed: seed, purpose: "extent|\(fault.name)", active[index].matched))
    }
}

/// The path of a `where` filter: `/jobs/7`, `/jobs/{id}` for any ID, or `/jobs*` for any suffix.
package struct PathPattern {
    private let segments: [Substring.UTF8View]
    private let isOpen: Bool

    package init(_ text: String) {
        isOpen = text.hasSuffix("*")
        segments = Self.segments(isOpen ? text.dropLast() : text[...])
    }

    /// Whether the pattern matches a path or, given a path template, could match one of its paths.
    package func overlaps(_ path: String) -> Bool {
        let found = Self.segments(path[...])
        guard isOpen ? segments.count <= found.count : segments.count == found.count else { return false }
        let parameter = UInt8(ascii: "{")
        return segments.indices.allSatisfy { index in
            let wanted = segments[index]
            let given = found[index]
            if wanted.first == parameter || given.first == parameter { return true }
            return isOpen && index == segments.count - 1 ? given.starts(with: wanted) : given.elementsEqual(wanted)
        }
    }

    private static func segments(_ path: Substring) -> [Substring.UTF8View] {
        path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    }
}
