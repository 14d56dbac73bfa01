/// Finds the bare numbers that the grammar has read as a start, an end or a window, but that count the noun after
/// them: "send up to *10* emails", "between *5* and *10* failed jobs".
struct Quantities {
    let reader: Reader
    let fragments: [Fragment]

    var positions: [Int] { fragments.filter(isQuantity).flatMap(\.range).filter { reader.number($0) != nil } }

    private func isQuantity(_ fragment: Fragment) -> Bool {
        switch fragment.kind {
        case .start, .end, .window: break
        default: return false
        }
        let range = fragment.range
        let numbers = range.compactMap(reader.number)
        // "Between 9 and 5" descends, so it is a working day.
        guard !fragment.isWeak, range.allSatisfy(isBare), reader.number(range.upperBound - 1) != nil,
            numbers == numbers.sorted()
        else { return false }
        let isLimit = reader.after(range.lowerBound, "up to") != nil
        // After the schedule or "remind me", the noun can be the whole task: "every hour until 5 stretches".
        guard followsTask(range.lowerBound) else { return isLimit && isCounted(range.upperBound) }
        // After a verb, "up to" limits any noun: "up to 1 email", "up to 7 staff".
        if isLimit { return isOfTask(range.upperBound) && canBeCounted(range.upperBound) }
        let words = (range.upperBound..<range.upperBound + 3).prefix(while: isOfTask)
        return words.prefix(reader.mentions("until", in: range) ? 1 : 3).contains(where: isCounted)
    }

    /// Whether the token is a number without a leading zero, or a word that only relates numbers.
    private func isBare(_ index: Int) -> Bool {
        guard reader.number(index) != nil else {
            return reader.isMark(index, "-")
                || reader.isWord(index, "up to through until from between and after before")
        }
        return !reader.tokens[index].text.hasPrefix("0") || reader.tokens[index].text == "0"
    }

    private func followsTask(_ index: Int) -> Bool {
        reader.isWord(index - 1) && reader.word(index - 1) != "please" && !isOfSchedule(index - 1)
            && reader.word(index - 2) != "remind" && (0..<index).contains(where: isOfTask)
    }

    private func isOfSchedule(_ index: Int) -> Bool { fragments.contains { !$0.isWeak && $0.range.contains(index) } }

    private func isOfTask(_ index: Int) -> Bool {
        index < reader.count && WordRole.of(index, in: reader) == .task && !isOfSchedule(index)
    }

    private func isCounted(_ index: Int) -> Bool {
        isOfTask(index) && reader.isPlural(index) && canBeCounted(index)
    }

    private func canBeCounted(_ index: Int) -> Bool {
        reader.word(index + 1) != "time"
            && !reader.isWord(index, "always sometimes perhaps afterwards tops cheers pls folks guys")
    }
}
