import CivilTime
import ContractReport
import MockCore
import WireJSON

/// Says what a test has set up in vain, and why. It states only what the world has recorded.
struct UnusedNote: Sendable {
    /// The name by which a test accepts these notes.
    static let name = "unused"

    /// The same for all tests that have made the same mistake.
    let cause: String
    let sentence: String
    /// A fault in vain fails its test, which then has not tested what it says.
    let isAboutFault: Bool

    var line: String { "\(Self.name): \(sentence) (if that is meant, accept the difference \"\(Self.name)\")" }
    var json: JSON { ["cause": .string(cause), "text": .string(TestSummary.printable([sentence]))] }

    /// The note as one of a verdict's `findings`.
    func forbiddenFinding(by rule: StrictMode.Rule) -> JSON {
        [
            "rule": .string(rule.rawValue), "name": .string(Self.name),
            "kind": .string(Self.name),
            "cause": .string(cause), "sentence": .string(TestSummary.printable([sentence])), "advice": "", "source": "",
        ]
    }

    /// Returns the notes that the world's test gets if it has passed, and forgets its set-up.
    static func take(from world: ServedWorld, in turn: WorldTurn) -> [UnusedNote] {
        let unused = turn.world.takeUnusedSetUps()
        guard !unused.isEmpty, let setUp = try? world.test.setUp(), setUp.expectsEffects else { return [] }
        // A sweep's variant can keep a test from reaching its own edge case.
        if world.sweep.hasVariant { return [] }
        let tables = Dictionary(grouping: unused.filter(\.isTableRow)) { $0.reason(in: turn).kind + $0.period }
        let notes = unused.map { entry in
            let (kind, reason) = entry.reason(in: turn)
            let rows = entry.isTableRow ? tables[kind + entry.period, default: []] : []
            let title = rows.count > 1 ? UnusedSetUp.title(ofTable: rows) : entry.title
            let isFault = if case .fault = entry.subject { true } else { false }
            return UnusedNote(
                cause: "\(title): \(kind)\(entry.period)", sentence: "\(title) never took effect: \(reason)",
                isAboutFault: isFault)
        }
        var seen: Set<String> = []
        return notes.filter { seen.insert($0.cause).inserted }
    }
}

extension UnusedSetUp {
    /// `the fault status (status=503, times=1)`
    fileprivate var title: String {
        switch subject {
        case .fault(let name):
            // These can be long, and can hold a secret.
            let fields = (setting.objectValue ?? [:]).filter {
                !["body", "headers", "output"].contains($0.key) && $0.value != .string(name)
            }
            let parameters = fields.map { "\($0.key)=\(Self.maskedExcerpt($0.value.plainText))" }.joined(
                separator: ", ")
            return "the fault \(name)" + (fields.isEmpty ? "" : " (\(parameters))")
        case .outcomes(let executor): return "the scripted outcomes of executor \(executor)"
        case .sink(let name): return "the scripted answers of the sink \(name)"
        case .prompt(let pattern): return "the stub of the prompt \"\(Self.maskedExcerpt(pattern))\""
        case .function(let name): return "the stub of the function \(Self.maskedExcerpt(name))"
        }
    }

    fileprivate static func title(ofTable rows: [UnusedSetUp]) -> String {
        var patterns = Examples()
        for row in rows.compactMap(\.promptRow) { patterns.add("\"\(row.pattern)\"") }
        return "the stubs of the prompts \(list(patterns))"
    }

    /// Whether it is the stub of a prompt that no prompt has matched. Such stubs share one note.
    fileprivate var isTableRow: Bool { promptRow != nil && matchingEvents.isEmpty && lateEvents.isEmpty }

    fileprivate func reason(in turn: WorldTurn) -> (kind: String, text: String) {
        if occasion == .prompt, let reasonOfStub { return reasonOfStub }
        if skipped > 0 {
            let matches = PlainText.count(Int(skipped), "match", "matches")
            return ("skipped", "it had only \(matches)\(period), too few for its after or every")
        }
        if !matchingEvents.isEmpty { return ("unsuitable", whyUnsuitable) }
        if !lateEvents.isEmpty { return ("late", "its duration had ended before \(Self.list(lateEvents))") }
        if end == .replaced, otherEvents.isEmpty {
            return ("replaced", "a later call replaced it; \(remediesForReplacement)")
        }
        let (none, unmatched, instead) = phrases
        let facts =
            otherEvents.isEmpty
            ? [none + period + otherFaultsClause] : [unmatched + period, "\(instead) \(Self.list(otherEvents))"]
        return ("no occasion", (facts + (end == nil ? factsAboutJobs(in: turn) : [])).joined(separator: "; "))
    }

    private var reasonOfStub: (kind: String, text: String)? {
        if !matchingEvents.isEmpty {
            return ("hidden", "an earlier stub answered \(Self.list(matchingEvents)); the first match wins")
        }
        if !lateEvents.isEmpty {
            let prompts = Self.list(lateEvents)
            if end == .replaced {
                return ("replaced", "a later call replaced it before \(prompts); \(remediesForReplacement)")
            }
            return ("late", "no prompt got its answer\(period); \(prompts) came later")
        }
        if isMissedException {
            let fact = "a wider row answered instead; the prompts included \(Self.list(otherEvents))"
            return ("exception", "\(fact); if the wider row is right, set the whole table up in one call")
        }
        guard otherEvents.isEmpty else { return nil }
        let advice =
            "set stubs up only in the tests that need their answers "
            + "(shared set-up belongs in a seed if it needs no such check)"
        return ("no prompt", "\(phrases.none)\(period)\(otherFaultsClause); \(advice)")
    }

    fileprivate var period: String {
        switch end {
        case nil: " after it was set up"
        case .replaced: " between its set-up and the call that replaced it"
        case .removed: " between its set-up and its end"
        case .reset: " between its set-up and the reset, load or restore of the world"
        }
    }

    private var phrases: (none: String, unmatched: String, instead: String) {
        switch occasion {
        case .request: ("no request was sent", "no request matched", "the requests were")
        case .task: ("no task followed", "no task matched", "the tasks were")
        case .run: ("no scheduled run fell due", "no run matched", "the runs were of")
        case .webhook: ("no webhook was sent", "no webhook matched", "the webhooks were for")
        case .sinkRequest: ("no sink received anything", "it received nothing", "the sinks that did are")
        case .prompt:
            ("no prompt was answered", "no prompt got its answer", "the prompts \(isInUsedTable ? "included" : "were")")
        case .functionCall: ("no function was called", "it was not called", "the calls were of")
        }
    }

    private var otherFaultsClause: String {
        otherFaults.isEmpty ? "" : "; other faults that applied: \(Self.list(otherFaults))"
    }

    private var whyUnsuitable: String {
        let effect = FaultEntry.named(setting.plainText("fault")).map { ". Its own effect: \($0.sees)" }
        return "it did not apply to \(Self.list(matchingEvents))\(otherFaultsClause)\(effect ?? "")"
    }

    private var remediesForReplacement: String {
        "\(howToKeepBoth); to have only the later one, do not set this one up for the test"
    }

    private var howToKeepBoth: String {
        switch subject {
        case .fault:
            "to keep both, give the second a name of your own and the parameter fault=\(setting["fault"]?.text ?? "")"
        case .outcomes, .sink: "to keep both, list them in one call"
        case .prompt: "to use both, send its prompt between the two calls"
        case .function: "let the job run between the two"
        }
    }

    /// What explains that no job has led to an occasion.
    private func factsAboutJobs(in turn: WorldTurn) -> [String] {
        guard otherEvents.isEmpty, [.run, .webhook, .sinkRequest, .functionCall].contains(occasion) else { return [] }
        let clock = since == turn.now ? "stayed at" : "went from \(since.rfc3339()) to"
        let next = turn.world.nextRun.map { "the next run is due at \($0.rfc3339())" } ?? "no run is planned"
        let isForwarded = if case .sink(let name) = subject { turn.world.isForwarded(sink: name) } else { false }
        let unsent = [.webhook, .sinkRequest].contains(occasion) ? turn.world.unsentWebhookNotices.prefix(1) : []
        return (isForwarded ? ["webhooks are forwarded to the application"] : Array(unsent))
            + ["the clock \(clock) \(turn.now.rfc3339()), and \(next)"]
    }

    private static func list(_ examples: Examples) -> String {
        examples.texts.map(maskedExcerpt).joined(separator: ", ") + (examples.hasMore ? " and others" : "")
    }

    private static func maskedExcerpt(_ text: String) -> String { PlainText.short(SecretMask.masked(text: text), 100) }
}
