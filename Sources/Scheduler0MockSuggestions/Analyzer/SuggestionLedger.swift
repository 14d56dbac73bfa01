/// The suggestions of a conversation so far, and which of them are still open.
struct SuggestionLedger: Sendable {
    private(set) var suggestions: [Suggestion] = []
    /// The indices of the open suggestions, in ascending order.
    private var open: [Int] = []
    private var comparedWords: [Set<String>] = []
    private var places: [Suggestion.Identity: Int] = [:]

    /// The minimum similarity, in hundredths, at which a message is taken to refer to a suggestion.
    private static let threshold = 75

    var nextNumber: Int { suggestions.count + 1 }

    /// Adds a suggestion unless it duplicates an open one, and returns whether it was added.
    mutating func add(_ suggestion: Suggestion) -> Bool {
        let identity = suggestion.identity
        if let place = places[identity], suggestions[place].status == .open,
            suggestions[place].identity == identity
        {
            return false
        }
        places[identity] = suggestions.count
        open.append(suggestions.count)
        suggestions.append(suggestion)
        comparedWords.append(suggestion.content.thing?.comparedWords ?? [])
        return true
    }

    /// Completes or cancels the open suggestion that `change` refers to, and returns whether there was one.
    mutating func end(_ change: StateChange, by speaker: Int, as status: Suggestion.Status) -> Bool {
        let target =
            bestMatch(actor: .person(speaker), verb: change.verb, words: change.objectWords)
            ?? (open.count == 1 ? open.last : nil)
        guard let target else { return false }
        suggestions[target].status = status
        open.removeAll { $0 == target }
        return true
    }

    /// Moves the matching open suggestion to the time of `suggestion`, and returns whether there was one.
    ///
    /// If only one is open, it also matches a message that names no object.
    mutating func reschedule(to suggestion: Suggestion) -> Bool {
        let words = suggestion.content.thing?.comparedWords ?? []
        let target =
            bestMatch(actor: suggestion.actor.actor, verb: suggestion.content.action?.lemma, words: words)
            ?? (open.count == 1 && words.isEmpty ? open.last : nil)
        guard let target else { return false }
        suggestions[target].temporal = suggestion.temporal
        suggestions[target].evidence += suggestion.evidence
        places[suggestions[target].identity] = target
        return true
    }

    /// Returns the index of the most similar open suggestion, or nil if none reaches the threshold. The latest wins a
    /// tie.
    ///
    /// Only recent suggestions are compared, so that a long conversation takes linear time.
    private func bestMatch(actor: ActorResolution.Actor, verb: String?, words: Set<String>) -> Int? {
        var best: (place: Int, similarity: Int)?
        for place in open.suffix(AnalyzerLimits.comparedObligations).reversed() {
            let similarity = similarity(of: place, actor: actor, verb: verb, words: words)
            if similarity >= Self.threshold, similarity > best?.similarity ?? 0 { best = (place, similarity) }
        }
        return best?.place
    }

    /// Documented: server-behaviour 10.4, "similarity". The overlap of objects is the share of words in both among the
    /// words in either.
    private func similarity(of place: Int, actor: ActorResolution.Actor, verb: String?, words: Set<String>) -> Int {
        let suggestion = suggestions[place]
        var sum = 0
        if suggestion.actor.actor == actor, actor != .unresolved { sum += 30 + 20 }
        if let verb, suggestion.content.action?.lemma == verb { sum += 25 }
        let common = words.intersection(comparedWords[place]).count
        guard common > 0 else { return sum }
        let all = words.count + comparedWords[place].count - common
        sum += 25 * common / all
        return common * 2 >= all ? max(sum, Self.threshold) : sum
    }
}
