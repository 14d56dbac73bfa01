internal import CivilTime

/// A validated search, which determines the search window and chooses the best times in it.
///
/// Observed: server-behaviour 10.5, Validation errors and Search.
struct SendTimeSearch {
    let request: SendTimeRequest
    /// The "now" of the search.
    let referenceTime: Instant
    /// The length of `search_horizon_days`.
    let horizon: Span
    let windowStart: Instant
    /// The inclusive end of the window. It may be before the start.
    let windowEnd: Instant

    /// Validates the request in the order of the table cited above, and throws the first error.
    init(_ request: SendTimeRequest, now: Instant) throws(SendTimeProblem) {
        try Self.checkPeople(request)
        let options = request.options
        guard [5, 10, 15, 30, 60].contains(options.intervalMinutes) else { throw .candidateInterval }
        guard (1...10).contains(options.suggestionCount) else { throw .suggestionCount }
        guard options.horizonDays >= 1 else { throw .searchHorizon }
        let reference = try Self.instant(options.referenceTime, else: .referenceTime) ?? now
        let earliest = try Self.instant(request.constraints.earliest, else: .earliest)
        let latest = try Self.instant(request.constraints.latest, else: .latest)
        if let earliest, let latest, latest <= earliest { throw .emptyWindow }
        guard (0...1).contains(request.groupPolicy.minimumCoverage ?? 1) else { throw .coverage }
        guard request.message.textBytes <= 10_000 else { throw .messageTooLong }
        if let place = request.availability.firstIndex(where: { $0.intervalCount > 1000 }) {
            throw .tooManyBusyIntervals(place)
        }
        self.request = request
        referenceTime = reference
        let delayed = reference + request.constraints.minimumDelay
        windowStart = max(delayed, earliest ?? delayed)
        // The 30-day cap applies to `search_horizon_days` but not to `latest_send_at`.
        horizon = .days(min(options.horizonDays, 30))
        windowEnd = latest ?? reference + horizon
    }

    /// The first time at which the message may be sent. Only a negative delay starts the window before that.
    var soonest: Instant { max(windowStart, referenceTime) }

    private static func checkPeople(_ request: SendTimeRequest) throws(SendTimeProblem) {
        guard !request.recipients.isEmpty else { throw .missingRecipients }
        guard request.recipients.count <= 100 else { throw .tooManyRecipients }
        if let sender = request.sender, !sender.timezone.isEmpty, !sender.hasKnownZone { throw .senderTimezone }
        for (place, recipient) in request.recipients.enumerated() where !recipient.hasKnownZone {
            let name = recipient.givenID ?? recipient.displayName ?? "recipients[\(place)]"
            if recipient.timezone.isEmpty { throw .missingTimezone(place, name) }
            throw .invalidTimezone(place, name)
        }
    }

    /// An empty string counts as absent, because Go clients send it for an unset field.
    private static func instant(
        _ text: String?, else problem: SendTimeProblem
    ) throws(SendTimeProblem) -> Instant? {
        guard let text, !text.isEmpty else { return nil }
        guard let instant = Instant(rfc3339: text) else { throw problem }
        return instant
    }

    // MARK: Search

    struct Found {
        /// At most as many as asked for, in the order of `choose`.
        var suggestions: [SendTimeEvaluation] = []
        var generatedCount = 0
        var rejectedCount = 0
        /// How often each code applied to a rejected candidate.
        var rejections: [SendTimeRejection: Int] = [:]
    }

    private struct Candidate {
        let instant: Instant
        /// In hundredths.
        let score: Int

        static func isBetter(_ one: Candidate, _ other: Candidate) -> Bool {
            (other.score, one.instant) < (one.score, other.instant)
        }
    }

    /// Judges every multiple of the interval in the window, counted from the Unix epoch.
    func run() throws(SendTimeProblem) -> Found {
        let evaluator = SendTimeEvaluator(self)
        let step = Span.minutes(request.options.intervalMinutes).milliseconds
        func firstStep(from start: Instant) -> Int64 { -(-start.milliseconds).flooredQuotient(by: step) }
        let first = firstStep(from: soonest)
        let last = windowEnd.milliseconds.flooredQuotient(by: step)
        var found = Found()
        let past = Int(min(first, last + 1) - firstStep(from: windowStart))
        if past > 0 { found = Found(generatedCount: past, rejectedCount: past, rejections: [.belowMinimumDelay: past]) }
        guard first <= last else { return found }
        guard (last - first) * Int64(request.recipients.count) < Self.maximumEvaluations else {
            throw .searchTooLarge(candidates: last - first + 1)
        }
        var candidates: [Candidate] = []
        for number in first...last {
            let evaluation = evaluator.evaluate(Instant(milliseconds: number * step))
            found.generatedCount += 1
            if evaluation.rejections.isEmpty {
                candidates.append(Candidate(instant: evaluation.instant, score: evaluation.score.hundredths))
            } else {
                found.rejectedCount += 1
                for code in evaluation.rejections { found.rejections[code, default: 0] += 1 }
            }
        }
        found.suggestions = choose(candidates.sorted(by: Candidate.isBetter)).map { evaluator.evaluate($0.instant) }
        return found
    }

    /// This allows a year of half-hour candidates for a hundred recipients, which takes a second or two.
    private static let maximumEvaluations: Int64 = 2_000_000

    /// Picks the suggestions from `candidates`, which are sorted best first. With `diversify_suggestions`, one that is
    /// too close to a better one is used only if there are not enough others, and comes after them. An urgent message
    /// needs one fewer, because its first suggestion is to send now. That one counts for the spacing too.
    private func choose(_ candidates: [Candidate]) -> [Candidate] {
        let immediate = request.message.priority == .urgent ? [soonest] : []
        let count = Int(request.options.suggestionCount) - immediate.count
        guard request.options.diversifies else { return Array(candidates.prefix(count)) }
        var chosen: [Candidate] = []
        var passedOver: [Candidate] = []
        for candidate in candidates {
            guard chosen.count < count else { break }
            if (immediate + chosen.map(\.instant)).contains(where: { isNear($0, candidate.instant) }) {
                if passedOver.count < count { passedOver.append(candidate) }
            } else {
                chosen.append(candidate)
            }
        }
        return chosen + passedOver.prefix(count - chosen.count)
    }

    private func isNear(_ one: Instant, _ other: Instant) -> Bool {
        (one < other ? other - one : one - other) < request.options.minimumSpacing
    }
}
