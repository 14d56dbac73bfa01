/// Reads the windows of a request, each `{start, end, days}`. Only a wrong JSON type is an error.
///
/// The strict reading is the real server's. The lenient one also understands working hours across midnight, `24:00`,
/// full names of days, and days in any window. Observed: server-behaviour 10.5, Windows.
struct TimeWindowReader {
    /// Chooses the reading of the window at a JSON pointer. It is asked only if the two readings differ.
    let isStrict: (_ pointer: String) -> Bool

    /// A part that is missing or invalid takes its default.
    func workingHours(_ fields: FieldReader?) throws(FieldMismatch) -> TimeWindow? {
        try read(fields) { parts in
            let usual = TimeWindow.officeHours
            let window = TimeWindow(
                startMinute: parts.start ?? usual.startMinute, endMinute: parts.end ?? usual.endMinute,
                weekdays: parts.weekdays ?? usual.weekdays)
            let mayCrossMidnight = !parts.isStrict && parts.start != nil && parts.end != nil
            return window.isOvernight && !mayCrossMidnight ? .never : window
        }
    }

    /// Reads quiet hours, or a preferred or avoided window. It returns nil for one without two valid times.
    func window(_ fields: FieldReader?) throws(FieldMismatch) -> TimeWindow? {
        try read(fields) { parts in
            guard let start = parts.start, let end = parts.end, start != end else { return nil }
            let weekdays = parts.isStrict || parts.weekdays == 0 ? nil : parts.weekdays
            return TimeWindow(startMinute: start, endMinute: end, weekdays: weekdays ?? TimeWindow.everyDay)
        }
    }

    func list(_ readers: [FieldReader]) throws(FieldMismatch) -> [TimeWindow] {
        try readers.map { fields throws(FieldMismatch) in try window(fields) }.compactMap(\.self)
    }

    private func read(_ fields: FieldReader?, _ window: (Parts) -> TimeWindow?) throws(FieldMismatch) -> TimeWindow? {
        guard let fields else { return nil }
        let strict = window(try Parts(fields, isStrict: true))
        let lenient = window(try Parts(fields, isStrict: false))
        if strict == lenient { return strict }
        let pointer = fields.path.split(whereSeparator: ".[]".contains).map { "/\($0)" }.joined()
        return isStrict(pointer) ? strict : lenient
    }

    /// What one reading understands of a window.
    private struct Parts {
        let isStrict: Bool
        let start: Int?
        let end: Int?
        /// This is nil if no days are listed, and 0 if none of them is understood.
        let weekdays: UInt8?

        init(_ fields: FieldReader, isStrict: Bool) throws(FieldMismatch) {
            func minutes(_ key: String, allowsEndOfDay: Bool) throws(FieldMismatch) -> Int? {
                let text = try fields.string(key) ?? ""
                if isStrict { return Self.leadingMinutes(of: text) }
                guard let time = TimeOfDay(text.count == "H:MM".count ? "0\(text)" : text) else { return nil }
                return time.hour < 24 || allowsEndOfDay ? time.minutes : nil
            }
            self.isStrict = isStrict
            start = try minutes("start", allowsEndOfDay: false)
            end = try minutes("end", allowsEndOfDay: true)
            let names = try fields.strings("days")
            let days = names.filter { !isStrict || $0.count == 3 }.compactMap(LocalMoment.weekday(named:))
            weekdays = names.isEmpty ? nil : days.reduce(0) { $0 | 1 << UInt8($1) }
        }

        /// The real server ignores what follows the minutes, so `5:00 PM` is 05:00. Observed: observed 9 (F3).
        private static func leadingMinutes(of text: String) -> Int? {
            guard let match = text.prefixMatch(of: /([0-9]+):([0-9]+)/), let hour = Int(match.1),
                let minute = Int(match.2), hour < 24, minute < 60
            else { return nil }
            return hour * 60 + minute
        }
    }
}
