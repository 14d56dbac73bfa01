/// Decides whether weak fragments, which describe a noun, also set the schedule: "the weekly report", "the 9am
/// standup".
struct Attributes {
    let reader: Reader
    let fragments: [Fragment]

    /// Returns the fragments of the schedule. A weak fragment is kept only if it supplies what the others lack.
    func settled() throws(Refusal) -> [Fragment] {
        let strong = fragments.filter { !$0.isWeak }
        let weak = fragments.filter(\.isWeak)
        guard !weak.isEmpty else { return strong }
        let hasDay = strong.contains { $0.kind.isDay || $0.kind.isElapsed }
        let hasTime = strong.contains(where: \.kind.isTime)
        let step = weak.first(where: \.kind.isStep)
        if let step, let settled = try joined(step, strong) { return settled }
        // In "Hourly snapshots between 8 and 18 on weekdays", only the weak fragment gives an interval for the window.
        if strong.contains(where: \.kind.isWindow), !hasTime,
            let step = weak.first(where: { $0.kind.isStep && $0.kind.isTime })
        {
            return keeping(step)
        }
        if hasDay {
            // "Remind me of the 3pm call every Tuesday" may or may not mean 3pm, so it needs clarification. "… that the
            // match is on Saturday at 2" and "…, the shop opens at 9" only state facts.
            let isSaid = hasTime || strong.contains(where: \.kind.isDayPart) || weak.contains(where: \.kind.isNamedDay)
            guard
                isSaid
                    || !weak.contains(where: {
                        $0.kind.isTime && !$0.kind.isElapsed
                            && !(0..<$0.range.lowerBound).contains(where: reader.beginsComment)
                    })
            else {
                throw .clarify("time_not_said", "At what time? The prompt only names a time of something else.")
            }
            return strong
        }
        guard let step else {
            // "test the Friday build every hour" needs no day.
            if hasTime, !strong.contains(where: \.kind.repeats), weak.contains(where: \.kind.isDay) {
                throw .clarify("day_not_said", "On which day? The prompt only names a day of something else.")
            }
            return strong
        }
        // "every 5 minutes check the weekly report"
        if strong.contains(where: { $0.kind.isTime && !$0.kind.isClock }) { return strong }
        // "draft the annual report"
        if case .step(let amount) = step.kind, amount.unit == .year, strong.isEmpty { return [] }
        return hasTime || strong.isEmpty ? try repeating(step) : keeping(step)
    }

    /// "the monthly report on the 3rd" repeats every month, "the weekly digest on Monday" every week; "the biweekly
    /// sync on Thursdays" does not repeat every week.
    private func joined(_ step: Fragment, _ strong: [Fragment]) throws(Refusal) -> [Fragment]? {
        guard case .step(let amount) = step.kind else { return nil }
        for fragment in strong {
            switch fragment.kind {
            case .days(let names) where amount.unit == .week:
                guard names.repetition == .single else { return amount.count > 1 ? keeping(step) : nil }
                return try repeating(step)
            // "an annual reminder on 1 October"
            case .dates(_, false)
            where amount == Amount(count: 1, unit: .year) && reader.isWord(step.range.upperBound, "reminder alarm"):
                return keeping(step)
            case .monthDays(let days) where amount.unit == .month || amount.unit == .quarter:
                return days.scope == .unspecified ? try repeating(step) : nil
            default: continue
            }
        }
        return nil
    }

    /// Returns the strong fragments and the weak `step`. The part of the day in "nightly" is kept too, unless the
    /// prompt gives a time.
    private func keeping(_ step: Fragment) -> [Fragment] {
        fragments.filter {
            !$0.isWeak || $0 == step || $0.range == step.range && !fragments.contains(where: \.kind.isClock)
        }
    }

    /// Like `keeping`, but asks for clarification if the interval may describe only the subject of the task.
    private func repeating(_ step: Fragment) throws(Refusal) -> [Fragment] {
        guard !isInComplement(step) else {
            throw .clarify("once_or_repeating", "Is that once, or as often as the thing that is named? Say 'every'.")
        }
        return keeping(step)
    }

    /// Whether the fragment is in the subject of a message: "Remind me to send the weekly report", "ping Bob about the
    /// daily sync".
    private func isInComplement(_ fragment: Fragment) -> Bool {
        // "upload a picture for the monthly contest by the 28th"
        let article = fragment.range.lowerBound - 1
        return reader.isWord(article, Sentence.determiners) && reader.isWord(article - 1, "about of regarding for")
            || (0..<article + 1).contains { index in
                reader.isWord(index, "to about of regarding for")
                    && (0..<index).contains { Verbs.reminder.contains(reader.word($0)) }
            }
    }
}
