import APSchedulerTriggers
import CivilTime

/// Reads a date as people write it, with the guesses of the parser that Flask-APScheduler uses: `May 6 2031 7:08 PM`,
/// `06/05/2031` (June 5), `25/12/2031`, `5pm` (today).
///
/// Observed: flask-apscheduler 4 and the cases in `IntegrationTests/flask`.
struct LenientDateParser {
    private var tokens: DateTokens
    private let text: String
    /// The day, month and year in their written order. The two indices below say which are known to be month and year.
    private var parts: [Int] = []
    private var monthPlace: Int?
    private var yearPlace: Int?
    private var weekday: Int?
    private var hour: Int?
    private var minute: Int?
    private var second: Int?
    private var microsecond = 0
    private var offsetSeconds: Int?
    private var hasZoneName = false
    /// Whether the offset's sign is reversed: the library reads `GMT+3` as three hours behind UTC.
    private var isOffsetReversed = false

    /// Converts a date to the strict format of APScheduler's options. A missing year, month or day comes from `today`.
    static func canonical(_ text: String, today: CivilDate) throws(TriggerProblem) -> String {
        var guess = LenientDateParser(text)
        try guess.read()
        return try guess.result(today: today)
    }

    private init(_ text: String) {
        self.text = text
        tokens = DateTokens(text)
    }

    private var unknown: TriggerProblem { .dateText("Unknown string format", text) }

    // MARK: Reading

    private mutating func read() throws(TriggerProblem) {
        while let token = tokens.take() {
            switch token {
            case .number(let digits, let fraction): try readNumber(digits, fraction)
            case .word(let word, let isCapitals): try readWord(word, isCapitals: isCapitals)
            case .mark(let sign) where (sign == "+" || sign == "-") && hour != nil && tokens.peek()?.integer != nil:
                try readOffset(isBehind: sign == "-")
            case .mark: guard token.isFiller else { throw unknown }
            }
        }
        guard parts.count <= 3 else { throw unknown }
    }

    private mutating func readNumber(_ digits: String, _ fraction: String?) throws(TriggerProblem) {
        let value = Int(digits) ?? .max
        func pair(_ index: Int) -> Int { Int(digits.dropFirst(index * 2).prefix(2)) ?? 0 }
        let isLast = tokens.peek() == nil || tokens.peek() == .mark(" ")
        if parts.count == 3, hour == nil, digits.count == 2 || digits.count == 4, isLast || nextHalf != nil {
            // After a complete date, a number such as 07 or 0708 is the time.
            hour = pair(0)
            if digits.count == 4 { minute = pair(1) }
            try takeHalf()
        } else if digits.count == 6 {
            if parts.isEmpty, fraction == nil {
                parts = [pair(0), pair(1), pair(2)]
            } else {
                setTime(pair(0), pair(1), pair(2), fraction)
            }
        } else if [8, 12, 14].contains(digits.count) {
            parts = [pair(0) * 100 + pair(1), pair(2), pair(3)]
            yearPlace = 0
            if digits.count > 8 { setTime(pair(4), pair(5), digits.count == 14 ? pair(6) : nil, fraction) }
        } else if let unit = tokens.peek()?.word, Self.units.contains(unit) {
            tokens.position += 1
            readUnit(unit, value, fraction)
        } else if tokens.take(":") {
            try readClock(hour: value)
        } else if let mark = [Character("-"), "/", "."].first(where: { tokens.peek() == .mark($0) }) {
            try readTriple(digits, mark)
        } else if nextHalf != nil {
            hour = value
            try takeHalf()
        } else if tokens.peek()?.isFiller ?? true || value <= 31 {
            try add(digits)
        } else {
            throw unknown
        }
    }

    private static let units: Set<String> = [
        "h", "hour", "hours", "m", "minute", "minutes", "s", "second", "seconds",
    ]

    /// Reads one part of `17h30m`. A number without a unit after the hours is the minutes.
    private mutating func readUnit(_ unit: String, _ value: Int, _ fraction: String?) {
        switch unit.first {
        case "h":
            hour = value
            if let minutes = tokens.peek()?.integer, tokens.peek(1)?.word == nil {
                minute = minutes
                tokens.position += 1
            }
        case "m": minute = value
        default: setTime(hour, minute, value, fraction)
        }
    }

    /// Reads the rest of `7:08` or `7:08:09.5` after the first colon, and an optional AM or PM.
    private mutating func readClock(hour value: Int) throws(TriggerProblem) {
        guard case .number(let minutes, let fraction) = tokens.take() else { throw unknown }
        (hour, minute) = (value, Int(minutes))
        if fraction != nil { second = 0 }
        if tokens.take(":") {
            guard case .number(let seconds, let fraction) = tokens.take() else { throw unknown }
            setTime(hour, minute, Int(seconds), fraction)
        }
        try takeHalf()
    }

    private mutating func setTime(_ hour: Int?, _ minute: Int?, _ second: Int?, _ fraction: String?) {
        (self.hour, self.minute, self.second) = (hour, minute, second)
        if let fraction { microsecond = Int((fraction + "000000").prefix(6)) ?? 0 }
    }

    /// Reads a date such as `2031-05-06`, `6/5` or `06-May-2031`. The next token is its first separator.
    private mutating func readTriple(_ first: String, _ mark: Character) throws(TriggerProblem) {
        try add(first)
        for _ in 0..<2 where tokens.take(mark) {
            switch tokens.peek() {
            case .number(let digits, _): try add(digits)
            case .word(let word, _):
                guard let month = Self.month(word) else { return }
                monthPlace = parts.count
                parts.append(month)
            default: return
            }
            tokens.position += 1
        }
    }

    /// Adds a day, month or year. A number with more than two digits must be a year.
    private mutating func add(_ digits: String) throws(TriggerProblem) {
        guard let value = Int(digits), parts.count < 3 else { throw unknown }
        if digits.count > 2 {
            guard yearPlace == nil, digits.count != 3 else { throw unknown }
            yearPlace = parts.count
        }
        parts.append(value)
    }

    private mutating func readWord(_ word: String, isCapitals: Bool) throws(TriggerProblem) {
        if let index = Self.place(of: word, in: Self.weekdays) {
            weekday = index
        } else if let month = Self.month(word) {
            monthPlace = parts.count
            parts.append(month)
            if tokens.peek() == .mark("-") || tokens.peek() == .mark("/"), case .number(let digits, _) = tokens.peek(1)
            {
                tokens.position += 2
                try add(digits)
            }
        } else if hour != nil, !hasZoneName, ["utc", "gmt", "z"].contains(word) {
            hasZoneName = true
            offsetSeconds = 0
            isOffsetReversed = tokens.peek() == .mark("+") || tokens.peek() == .mark("-")
        } else if hour != nil, !hasZoneName, isCapitals, word.count <= 5, word != "t" {
            // Any other time zone abbreviation is ignored.
            hasZoneName = true
        } else if !DateTokens.Token.word(word, isCapitals: false).isFiller {
            throw unknown
        }
    }

    /// Reads the rest of an offset such as `+02:00`, `-0330` or `+02` after its sign.
    private mutating func readOffset(isBehind: Bool) throws(TriggerProblem) {
        guard case .number(let digits, _) = tokens.take() else { throw unknown }
        let hours = Int(digits.prefix(2)) ?? 0
        var minutes = digits.count > 2 ? Int(digits.dropFirst(2)) ?? .max : 0
        if digits.count <= 2, tokens.take(":") { minutes = tokens.take()?.integer ?? 0 }
        guard minutes < (24 - hours) * 60 else { throw .offsetTooLarge }
        let seconds = hours * 3600 + minutes * 60
        offsetSeconds = isBehind != isOffsetReversed ? -seconds : seconds
    }

    // MARK: AM and PM

    private var nextHalf: String? {
        let place = tokens.peek() == .mark(" ") ? 1 : 0
        return tokens.peek(place)?.word.flatMap { ["am", "a", "pm", "p"].contains($0) ? $0 : nil }
    }

    private mutating func takeHalf() throws(TriggerProblem) {
        guard let half = nextHalf, let hour else { return }
        guard (0...12).contains(hour) else { throw unknown }
        tokens.position += tokens.peek() == .mark(" ") ? 2 : 1
        self.hour = hour % 12 + (half.hasPrefix("p") ? 12 : 0)
    }

    private static func month(_ word: String) -> Int? {
        place(of: word == "sept" ? "sep" : word, in: months).map { $0 + 1 }
    }

    /// The index of a name that is written in full or as its first three letters.
    private static func place(of word: String, in names: [String]) -> Int? {
        names.firstIndex { word == $0 || word == $0.prefix(3) }
    }

    private static let months = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]
    private static let weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]
}

// MARK: The date

extension LenientDateParser {
    private func result(today: CivilDate) throws(TriggerProblem) -> String {
        guard !parts.isEmpty || weekday != nil || hour != nil || minute != nil || second != nil else {
            throw .dateText("String does not contain a date", text)
        }
        let known = resolved
        let year = known.year.map { yearPlace == nil && $0 < 100 ? Self.fullYear($0, today: today) : $0 } ?? today.year
        let month = known.month ?? today.month
        // Today's day of the month may not exist in the given month.
        let day = known.day ?? min(today.day, max(1, CivilDate.daysInMonth(month, year: year)))
        var local: Int64
        do {
            local = try ZonedTime.localSeconds(
                year: year, month: month, day: day, hour: hour ?? 0, minute: minute ?? 0, second: second ?? 0)
        } catch { throw .dateText(error.description, text) }
        if let weekday, known.day == nil {
            let ahead = (weekday - (CivilDateTime(clockSeconds: local).date.weekday + 6) % 7 + 7) % 7
            local += Int64(ahead) * 86_400
        }
        let clock = ZonedTime.Clock.offset(seconds: offsetSeconds ?? 0)
        guard let time = ZonedTime(local: local * 1_000_000 + Int64(microsecond), clock: clock) else { throw unknown }
        return offsetSeconds == nil ? String(time.description.dropLast(6)) : time.description
    }

    /// Decides which number is the year, the month and the day. An ambiguous date is read as month, day, year.
    private var resolved: (year: Int?, month: Int?, day: Int?) {
        let numbers = parts
        if let monthPlace {
            var others = numbers
            let month = others.remove(at: monthPlace)
            guard let first = others.first else { return (nil, month, nil) }
            guard others.count == 2 else { return first > 31 ? (first, month, nil) : (nil, month, first) }
            let yearIsFirst = first > 31 || (monthPlace == 2 && others[1] <= 31)
            return yearIsFirst ? (first, month, others[1]) : (others[1], month, first)
        }
        switch numbers.count {
        case 1: return yearPlace == 0 || numbers[0] > 31 ? (numbers[0], nil, nil) : (nil, nil, numbers[0])
        case 2:
            if numbers[0] > 31 { return (numbers[0], numbers[1], nil) }
            if numbers[1] > 31 { return (numbers[1], numbers[0], nil) }
            return numbers[0] > 12 ? (nil, numbers[1], numbers[0]) : (nil, numbers[0], numbers[1])
        case 3:
            if numbers[0] > 31 || yearPlace == 0 { return (numbers[0], numbers[1], numbers[2]) }
            if numbers[0] > 12 { return (numbers[2], numbers[1], numbers[0]) }
            return (numbers[2], numbers[0], numbers[1])
        default: return (nil, nil, nil)
        }
    }

    /// Expands a two-digit year to the one within 50 years of today.
    private static func fullYear(_ year: Int, today: CivilDate) -> Int {
        let full = year + today.year / 100 * 100
        if full >= today.year + 50 { return full - 100 }
        return full < today.year - 50 ? full + 100 : full
    }
}
