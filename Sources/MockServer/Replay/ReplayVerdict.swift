import MockCore
import WireJSON

/// The differences of a replay. In a recording of an older release, added fields and the control API's wording are
/// only noted.
package struct ReplayVerdict: Sendable {
    /// Fields of the control API with sentences for people.
    private static let sentences: Set<String> = ["error", "hint", "reason", "message", "means", "text", "words"]
    /// Fields of the control API with what the mock knows about a request, which grows with each release.
    private static let advice: Set<String> = ["hint", "differences", "ignored", "violations", "warnings"]
    /// The most differences that are listed for one step. The others are counted.
    private static let maximumPerStep = 20

    private struct Note {
        let kind: String
        let text: String
        var count = 1
    }

    private let steps: [Recording.Step]
    private let isOlder: Bool
    private var noted: [Note] = []
    /// The key is the index of the step.
    private var found: [Int: (listed: [String], count: Int)] = [:]

    init(of recording: Recording) {
        steps = recording.steps
        isOlder = recording.isOfEarlierRelease
    }

    /// One line for each difference, in the order of the steps. Any of them fails the replay.
    package var differences: [String] {
        found.sorted { $0.key < $1.key }.flatMap { index, step in
            let rest = step.count - step.listed.count
            return (step.listed + (rest > 0 ? ["\(rest) more"] : [])).map { "\(place(index)): \($0)" }
        }
    }

    /// One line for each kind of change that is only noted.
    package var notes: [String] { noted.map { $0.text + ($0.count > 1 ? " (and \($0.count - 1) more like it)" : "") } }

    /// Describes the webhooks among the first `count` steps whose handler had not responded when the recording was made.
    package func unansweredWebhooks(inFirst count: Int) -> [String] {
        steps.indices.prefix(count).compactMap { index in
            guard case .webhook = steps[index].action, steps[index].response == nil else { return nil }
            return place(index)
        }
    }

    mutating func add(_ difference: String, at index: Int) {
        var step = found[index] ?? ([], 0)
        step.count += 1
        if step.count <= Self.maximumPerStep { step.listed.append(difference) }
        found[index] = step
    }

    /// Compares the response of the step at `index`.
    mutating func compare(_ index: Int, recorded: Recording.Response, replayed: HTTPResponse) {
        if case .answered(let old) = recorded.outcome, old != replayed.status {
            return add("the status is \(replayed.status), but \(old) was recorded", at: index)
        }
        compare(index, recorded: recorded.body, replayed: replayed.recordedBody)
    }

    /// Compares a body of the step at `index`.
    mutating func compare(_ index: Int, recorded: [UInt8], replayed: [UInt8]) {
        // A recording has a seed as JSON and may have no labels: see `Recording+Secrets.swift`.
        let action = steps[index].action
        guard !action.loadsSeed else { return }
        for difference in BodyComparison.differences(recorded: recorded, replayed: replayed) {
            if isNotCompared(difference, in: action) { continue }
            if isOlder, let reason = reasonToNote(difference, in: action) {
                note(index, difference, reason)
            } else {
                add(difference.description, at: index)
            }
        }
    }

    private func isNotCompared(_ difference: BodyDifference, in action: Recording.Action) -> Bool {
        // A recording has a webhook's final response, but not the redirects that led to it.
        action.listsJobs && difference.path.dropFirst(2) == ["label"]
            || action.resendsWebhook && difference.path == ["redirect"]
    }

    private func reasonToNote(_ difference: BodyDifference, in action: Recording.Action) -> String? {
        if difference.isAddedField { return "the field is new" }
        guard case .request(.control, _) = action else { return nil }
        if difference.path.contains(where: Self.advice.contains) { return "the advice has changed" }
        let areSentences = [difference.recorded, difference.replayed].allSatisfy {
            $0?.stringValue?.utf8.contains(0x20) == true
        }
        return areSentences && Self.sentences.contains(difference.path.last ?? "") ? "the wording has changed" : nil
    }

    private mutating func note(_ index: Int, _ difference: BodyDifference, _ reason: String) {
        let kind = "\(difference.path.last { Int($0) == nil } ?? ""): \(reason)"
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
    fileprivate var resendsWebhook: Bool {
        guard case .request(.control, let call) = self else { return false }
        return call.method == "POST" && call.path.hasPrefix("/deliveries/") && call.path.hasSuffix("/send")
    }
}
