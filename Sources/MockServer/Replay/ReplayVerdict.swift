import MockCore
import WireJSON

/// Decides which differences fail a replay. In a recording of an older release, intended changes are only noted.
package struct ReplayVerdict: Sendable {
    /// Fields of the control API with sentences for people.
    private static let sentences: Set<String> = ["error", "hint", "reason", "message", "means", "text", "words"]
    /// Fields of the control API with what the mock knows about a request, which grows with each release.
    private static let advice: Set<String> = ["hint", "differences", "ignored", "violations", "warnings"]

    private struct Note {
        let kind: String
        let text: String
        var count = 1
    }

    /// The first difference that nothing explains.
    package private(set) var failure: String?
    /// The number of steps that were replayed, if a correction ended the replay early.
    package private(set) var endedAfter: Int?
    /// The numbers of the steps that list a sink's requests in another order than an older release did.
    package private(set) var reorderedSteps: [Int] = []
    /// The numbers of the steps that show other results of runs, which may follow from such an order.
    package private(set) var stepsWithOtherResults: [Int] = []

    private let steps: [Recording.Step]
    private let revision: Int
    var isOlder: Bool { revision < Recording.revision }
    private let variedOrder: @Sendable () -> VariedOrder
    private let corrections: [Correction]
    private var noted: [Note] = []
    /// The first step whose status was corrected.
    private var divergence: Int?
    private var hasUnmatchedWebhook = false

    init(of recording: Recording, variedOrder: @escaping @Sendable () -> VariedOrder) {
        steps = recording.steps
        revision = recording.revision
        self.variedOrder = variedOrder
        corrections = (Correction.all + Correction.ofPrompts(in: steps)).filter { recording.revision < $0.revision }
    }

    /// One line for each kind of intended change.
    package var notes: [String] { noted.map { $0.text + ($0.count > 1 ? " (and \($0.count - 1) more like it)" : "") } }

    /// The number of prompts among the first `count` steps whose results were taken from an older recording.
    package func uncomparedPrompts(inFirst count: Int) -> Int {
        guard isOlder else { return 0 }
        let prompt = /POST \/api\/v1\/(ai\/schedule|(ai\/)?prompt(\/classify)?)/
        return steps.prefix(count).count { $0.action.title.wholeMatch(of: prompt) != nil }
    }

    /// Describes the webhooks among the first `count` steps whose handler had not responded when the recording was made.
    package func unansweredWebhooks(inFirst count: Int) -> [String] {
        steps.indices.prefix(count).compactMap { index in
            guard case .webhook = steps[index].action, steps[index].response == nil else { return nil }
            return place(index)
        }
    }

    /// Compares a response of the step at `index`; returns a difference that is not intended.
    mutating func compare(_ index: Int, recorded: Recording.Response, replayed: HTTPResponse, in world: World)
        -> String?
    {
        let status = replayed.status
        guard case .answered(let old) = recorded.outcome, old != status else {
            return compare(index, recorded: recorded.body, replayed: replayed.recordedBody, in: world)
        }
        if case .request(.sink, let call) = steps[index].action,
            variedOrder().affectsResults || URLParts(call.path).sinkName.map(variedOrder().hasRace) == true
        {
            stepsWithOtherResults.append(index + 1)
            return nil
        }
        // With another number of copies, a request that waits for some of them may end otherwise.
        if steps[index].action.requestForSinksPage != nil, Set([old, status]) == [200, 408],
            compare(index, recorded: recorded.body, replayed: replayed.recordedBody, in: world) == nil,
            stepsWithOtherResults.last == index + 1
        {
            return nil
        }
        let difference = "the status is \(status), but \(old) was recorded"
        if let reason = reason(index, where: { $0.place == .response }) {
            note(index, difference, reason)
            return nil
        }
        let isAcceptedNow = isOlder && isControl(index) && old == 400 && status < 400
        let reason =
            isAcceptedNow ? "this input is accepted now" : self.reason(index) { $0.place == .status && old >= 400 }
        guard let reason else { return difference }
        note(index, difference, reason)
        divergence = divergence ?? index
        return nil
    }

    /// Compares a body of the step at `index`; returns the first difference that is not intended.
    mutating func compare(_ index: Int, recorded: [UInt8], replayed: [UInt8], in world: World) -> String? {
        // A recording has a seed as JSON and may have no labels: see `Recording+Secrets.swift`.
        let action = steps[index].action
        guard !action.loadsSeed else { return nil }
        let differences = BodyComparison.differences(recorded: recorded, replayed: replayed)
        for difference in differences {
            if isNotCompared(difference, in: action) { continue }
            guard isOlder, let reason = reason(for: difference, index) else {
                let unexplained = differences.filter {
                    !isNotCompared($0, in: action) && self.reason(for: $0, index) == nil
                }
                if let request = action.requestForSinksPage {
                    let sink = SinkComparison(of: request, recorded: recorded, replayed: replayed, in: world)
                    if let sink, excuseByOrder(sink, index) { return nil }
                } else if variedOrder().affectsResults, action.canShowOtherResults(unexplained, variedOrder()) {
                    stepsWithOtherResults.append(index + 1)
                    return nil
                }
                if case .webhook = action, difference.path == ["job", "id"] { hasUnmatchedWebhook = true }
                return difference.description
            }
            note(index, difference.description, reason, field: difference.path.last { Int($0) == nil })
        }
        return nil
    }

    private func isNotCompared(_ difference: BodyDifference, in action: Recording.Action) -> Bool {
        // A recording has a webhook's final response, but not the redirects that led to it.
        action.listsJobs && difference.path.dropFirst(2) == ["label"]
            || action.resendsWebhook && difference.path == ["redirect"]
    }

    /// Notes that the world and the recording do not have the same webhook next, and returns that difference.
    mutating func unmatchedWebhook(_ difference: String) -> String {
        hasUnmatchedWebhook = true
        return difference
    }

    private mutating func excuseByOrder(_ sink: SinkComparison, _ index: Int) -> Bool {
        let order = variedOrder()
        if sink.differsOnly(in: order) || sink.wasReadEarly(in: order, byLongPoll: wasWokenEarly(index)) {
            reorderedSteps.append(index + 1)
            return true
        }
        guard order.affectsResults, sink.differsOnlyInResults(of: order, duringOtherStep: overlapsAnotherStep(index))
        else { return false }
        stepsWithOtherResults.append(index + 1)
        return true
    }

    /// Up to revision 13, a long poll could end as soon as another step had sent its first webhooks.
    private func wasWokenEarly(_ index: Int) -> Bool {
        let step = steps[index]
        guard revision <= 13, step.action.requestForSinksPage?.query("atLeast") != nil, let end = step.response?.order
        else { return false }
        return end > step.order + 1 || overlapsAnotherStep(index)
    }

    /// Whether another step, such as an advance, was under way when this one got its response.
    private func overlapsAnotherStep(_ index: Int) -> Bool {
        guard let end = steps[index].response?.order else { return true }
        return steps.contains { $0.order < end && $0.response?.order ?? 0 > end }
    }

    /// Records the difference that ends the replay at step `index`, after `begun` steps have begun. It is a failure
    /// unless a correction explains it.
    mutating func end(at index: Int, begun: Int, with difference: String) {
        let causes = (0..<begun).lazy.compactMap { [self] step in
            step == divergence
                ? "this may follow from step \(step + 1)"
                : reason(step) { $0.place == .laterSteps }.map { "this may follow from step \(step + 1): \($0)" }
        }
        let hasOtherRetries = hasUnmatchedWebhook && variedOrder().affectsRetries
        let retries = hasOtherRetries ? "other runs were retried, because the order of webhooks at a sink varied" : nil
        guard let cause = causes.first ?? retries else {
            failure = "\(place(index)): \(difference)"
            return
        }
        note(index, difference, cause)
        endedAfter = index
    }

    private func reason(for difference: BodyDifference, _ index: Int) -> String? {
        if difference.isAddedField { return "the field is new" }
        if isControl(index) {
            if difference.path.contains(where: Self.advice.contains) { return "the advice has changed" }
            let areSentences = [difference.recorded, difference.replayed].allSatisfy {
                $0?.stringValue?.utf8.contains(0x20) == true
            }
            if areSentences, Self.sentences.contains(difference.path.last ?? "") { return "the wording has changed" }
        }
        return reason(index) { $0.covers(difference) }
    }

    private func reason(_ index: Int, where isRelevant: (Correction) -> Bool) -> String? {
        corrections.first { isRelevant($0) && $0.applies(to: steps[index].action) }?.reason
    }

    private func isControl(_ index: Int) -> Bool {
        if case .request(.control, _) = steps[index].action { true } else { false }
    }

    private mutating func note(_ index: Int, _ difference: String, _ reason: String, field: String? = nil) {
        let kind = "\(field ?? ""): \(reason)"
        if let same = noted.firstIndex(where: { $0.kind == kind }) {
            noted[same].count += 1
        } else {
            noted.append(Note(kind: kind, text: "\(place(index)): \(difference); \(reason)"))
        }
    }

    private func place(_ index: Int) -> String {
        "step \(index + 1) (\(steps[index].action.title), at \(steps[index].at))"
    }
}

extension Recording.Action {
    fileprivate func canShowOtherResults(_ differences: [BodyDifference], _ order: VariedOrder) -> Bool {
        guard case .request(_, let call) = self else {
            return differences.allSatisfy { $0.dependsOnResults(in: order) }
        }
        return ResultFields(of: call, allowsRetries: order.allowsRetries)?.explain(differences) == true
    }

    fileprivate var requestForSinksPage: HTTPRequest? {
        if case .request(.control, let call) = self, call.path.hasPrefix("/sinks/") { call } else { nil }
    }

    fileprivate var resendsWebhook: Bool {
        guard case .request(.control, let call) = self else { return false }
        return call.method == "POST" && call.path.hasPrefix("/deliveries/") && call.path.hasSuffix("/send")
    }
}
