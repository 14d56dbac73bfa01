/// Amounts of time: "5 minutes", "an hour and a half", "2.5 hours", "1 hour and 15 minutes", "a couple of days".
extension Reader {
    typealias AmountFound = (amounts: [Amount], next: Int)

    /// Parses a duration of one or more parts. A fraction is converted to a smaller unit.
    func amount(_ start: Int) -> AmountFound? {
        guard var found = amountPart(start) else { return nil }
        // Parts follow from the larger to the smaller: "1 hour and 15 minutes", "1 hour 15 minutes".
        while let last = found.amounts.last {
            let place = skipping(isMark(found.next, ",") ? found.next + 1 : found.next, "and")
            let isAmount = if case .amount? = kind(place) { true } else { false }
            guard isAmount || number(place) != nil || word(place) == "a", let part = amountPart(place),
                let first = part.amounts.first, first.unit < last.unit
            else { break }
            found = (found.amounts + part.amounts, part.next)
        }
        // "in 2 hours 15"
        if let last = found.amounts.last, last.unit == .hour, word(start - 1) == "in", let minutes = number(found.next),
            (1...59).contains(minutes), endsPhrase(found.next + 1), meridiem(found.next + 1) == nil
        {
            found = (found.amounts + [Amount(count: minutes, unit: .minute)], found.next + 1)
        }
        return found
    }

    /// Parses a unit without a number, as it follows "every" or "next": "week", "fortnight".
    func singleUnit(_ index: Int) -> Amount? {
        unit(index).map { Amount(count: 1, unit: $0) } ?? Lexicon.multiples[word(index)].map(Amount.init)
    }

    private func amountPart(_ start: Int) -> AmountFound? {
        if case .amount(let amounts)? = kind(start) { return (amounts, start + 1) }
        if let found = partOfUnit(start) { return found }
        var index = start
        var thousandths: Int
        if let value = number(index) {
            thousandths = value * 1000
            index += 1
            if let end = after(index, "and a half") { (thousandths, index) = (thousandths + 500, end) }
        } else if case .decimal(let value)? = kind(index) {
            (thousandths, index) = (value, index + 1)
        } else if let end = after(index, "a couple of|a couple|couple of|couple|a pair of"),
            end > index + 1 || unit(end) != nil
        {
            (thousandths, index) = (2000, end)
        } else if isWord(index, "a an") {
            (thousandths, index) = (1000, index + 1)
        } else if after(index - 1, "every hour and|each hour and") != nil {
            thousandths = 1000
        } else {
            return nil
        }
        if isMark(index, "-"), unit(index + 1) != nil { index += 1 }
        if let (factor, unit) = Lexicon.multiples[word(index)] {
            return fraction(thousandths * factor, unit).map { ($0, index + 1) }
        }
        // "in 5 m", "1 h 30 m"; within a sentence "5 m" may be a length.
        let isTime =
            isWord(start - 1, "h hour hours")
            || isWord(start - 1, "in every") && (start == 1 || word(start - 2) == "me")
        let short = isWord(index, "h mo mos") || isTime && number(start) != nil ? Lexicon.unitSuffix(word(index)) : nil
        guard let unit = unit(index) ?? short else { return nil }
        index += 1
        if let end = after(index, "and a half|and half"), self.unit(end) == nil {
            (thousandths, index) = (thousandths + 500, end)
        } else if unit == .hour, let end = after(index, "and a quarter") {
            (thousandths, index) = (thousandths + 250, end)
        }
        return fraction(thousandths, unit).map { ($0, index) }
    }

    /// "half an hour", "1/2 hour", "quarter of an hour", "three quarters of an hour".
    private func partOfUnit(_ start: Int) -> AmountFound? {
        let article = skipping(start, "a")
        var (thousandths, next) = (250, article + 1)
        if case .slashed(let share, let divisor, nil)? = kind(start), share < divisor, divisor == 2 || divisor == 4 {
            (thousandths, next) = (1000 * share / divisor, start + 1)
        } else if word(article) == "half" {
            thousandths = 500
        } else if let quarters = number(article), word(next) == "quarters" {
            (thousandths, next) = (250 * quarters, next + 1)
        } else if !isWord(article, "quarter quarters") {
            return nil
        }
        let isQuarter = isWord(next - 1, "quarter quarters")
        if isMark(next, "-") { next += 1 }
        next = skipping(skipping(next, "of"), "a an")
        guard let unit = unit(next), unit == .hour || !isQuarter else { return nil }
        return fraction(thousandths, unit).map { ($0, next + 1) }
    }

    /// Converts thousandths of a unit to a whole number of that unit or a smaller one. Returns nil if none is exact.
    private func fraction(_ thousandths: Int, _ unit: TimeUnit) -> [Amount]? {
        if thousandths % 1000 == 0 { return [Amount(count: thousandths / 1000, unit: unit)] }
        let parts: [TimeUnit: (Int, TimeUnit)] = [
            .minute: (60, .second), .hour: (60, .minute), .day: (24, .hour), .year: (12, .month),
        ]
        return parts[unit].flatMap { factor, smaller in fraction(thousandths * factor, smaller) }
    }
}
