package import CivilTime
package import WireJSON

/// What a fault does. Every place that can go wrong has a type of effects of its own and asks for faults of that type:
/// so no place hears of another's, and one mechanism decides for all.
package protocol FaultEffect: Sendable {
    /// What such a fault can be narrowed down by.
    static var conditions: [FaultCondition] { get }
}

/// What `where` may name.
public enum FaultCondition: String, CaseIterable, Sendable {
    case method, path, operation, job, executor, task
}

/// What a fault is asked for about: the values of each condition that the place knows.
package typealias FaultSubject = [FaultCondition: [JSON]]

/// How often a fault applies, and to what. Documented: product decisions, section 8.
package struct FaultRule: Sendable {
    /// nil: without end.
    package var times: Int64?
    /// So many matches pass first.
    package var after: Int64 = 0
    /// Of those that follow, each n-th is hit.
    package var every: Int64 = 1
    package var chance = 1.0
    /// On the world's clock.
    package var lasts: Span?
    package var place: [FaultCondition: JSON] = [:]

    package init() {}

    package func matches(_ subject: FaultSubject) -> Bool {
        place.allSatisfy { condition, wanted in
            (subject[condition] ?? []).contains { found in
                guard condition == .path, let pattern = wanted.stringValue, let path = found.stringValue else {
                    return found == wanted
                }
                return PathPattern(pattern).meets(path)
            }
        }
    }
}

/// A fault that is switched on.
package struct ActiveFault: Sendable {
    package let name: String
    package let effect: any FaultEffect
    package let rule: FaultRule
    /// `fault`, its parameters and conditions, as they were asked for.
    package let setting: JSONObject
    /// By the world's clock.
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

    /// How often it may still apply; nil: without end.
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

/// A fault that applies here and now.
package struct MetFault<Effect> {
    package let name: String
    package let effect: Effect
    /// Counts how often it has applied, from 1.
    package let number: Int64
    /// From 0 up to 1, for effects that vary.
    package let chance: Double
}

/// The faults of a world: which are on, and whether one applies.
///
/// Chance follows from the world's seed, the fault's name and the count of its matches: the same run has the same faults.
package struct Faults {
    package private(set) var active: [ActiveFault] = []
    /// Something has changed since they were last stored.
    package private(set) var hasNews = false
    /// The names of those met since `forgetMet`.
    package private(set) var met: [String] = []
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
    }

    package mutating func switchAllOff() {
        hasNews = hasNews || !active.isEmpty
        active = []
    }

    /// Reloads cached state from the database.
    package mutating func load(_ faults: [ActiveFault]) { (active, hasNews) = (faults, false) }

    /// The clock has been put where it never was: what lasts some time lasts from here.
    package mutating func restart(at now: Instant) {
        for index in active.indices { active[index].since = now }
        hasNews = !active.isEmpty
    }

    mutating func noteKept() { hasNews = false }

    package mutating func forgetMet() { met = [] }

    // MARK: Deciding

    /// The first fault of this kind that applies to the subject; `concerns` leaves out those that would change nothing.
    package mutating func meet<Effect: FaultEffect>(
        _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject, where concerns: (Effect) -> Bool = { _ in true }
    ) -> MetFault<Effect>? {
        for index in active.indices {
            if let found = meet(index, kind, at: now, subject, concerns) { return found }
        }
        return nil
    }

    /// All of this kind that apply, in the order in which they were switched on.
    package mutating func meetAll<Effect: FaultEffect>(
        _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject
    ) -> [MetFault<Effect>] {
        active.indices.compactMap { meet($0, kind, at: now, subject) { _ in true } }
    }

    /// The first of this kind that is on, whatever it is narrowed down to; not counted.
    package func current<Effect: FaultEffect>(_ kind: Effect.Type, at now: Instant) -> Effect? {
        active.lazy.filter { $0.left(at: now) != 0 }.compactMap { $0.effect as? Effect }.first
    }

    private mutating func meet<Effect: FaultEffect>(
        _ index: Int, _ kind: Effect.Type, at now: Instant, _ subject: FaultSubject, _ concerns: (Effect) -> Bool
    ) -> MetFault<Effect>? {
        let fault = active[index], rule = fault.rule
        guard let effect = fault.effect as? Effect, fault.left(at: now) != 0, concerns(effect), rule.matches(subject)
        else { return nil }
        hasNews = true
        if fault.matched < Int64.max { active[index].matched += 1 }
        let place = active[index].matched - rule.after
        guard place > 0, place % rule.every == 0,
            SeededNumbers.chance(seed: seed, purpose: "fault|\(fault.name)", active[index].matched) < rule.chance
        else { return nil }
        if fault.applied < Int64.max { active[index].applied += 1 }
        met.append(fault.name)
        return MetFault(
            name: fault.name, effect: effect, number: active[index].applied,
            chance: SeededNumbers.chance(seed: seed, purpose: "extent|\(fault.name)", active[index].matched))
    }
}

/// A path as a condition has it: `/jobs/7`, `/jobs/{id}` (any id), `/jobs*` (whatever follows).
package struct PathPattern {
    private let segments: [Substring.UTF8View]
    private let isOpen: Bool

    package init(_ text: String) {
        isOpen = text.hasSuffix("*")
        segments = Self.segments(isOpen ? text.dropLast() : text[...])
    }

    /// Whether it may mean this path, or a path of this template.
    package func meets(_ path: String) -> Bool {
        let found = Self.segments(path[...])
        guard isOpen ? segments.count <= found.count : segments.count == found.count else { return false }
        let parameter = UInt8(ascii: "{")
        return segments.indices.allSatisfy { index in
            let wanted = segments[index], given = found[index]
            if wanted.first == parameter || given.first == parameter { return true }
            return isOpen && index == segments.count - 1 ? given.starts(with: wanted) : given.elementsEqual(wanted)
        }
    }

    private static func segments(_ path: Substring) -> [Substring.UTF8View] {
        path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
    }
}
