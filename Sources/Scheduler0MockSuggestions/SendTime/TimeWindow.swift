/// A daily time window on certain weekdays. If its end is before its start, it continues past midnight.
struct TimeWindow {
    /// Minutes since midnight, 0 to 1439.
    let startMinute: Int
    /// Minutes since midnight, 1 to 1440; the window ends right before it.
    let endMinute: Int
    /// The days on which the window starts, as a bit mask. Bit 0 is Sunday.
    let weekdays: UInt8

    static let everyDay: UInt8 = 0b111_1111
    /// Documented default: 09:00 to 17:00, Monday to Friday.
    static let officeHours = TimeWindow(startMinute: 540, endMinute: 1020, weekdays: 0b011_1110)

    private init(startMinute: Int, endMinute: Int, weekdays: UInt8) {
        self.startMinute = startMinute
        self.endMinute = endMinute
        self.weekdays = weekdays
    }

    var isOvernight: Bool { endMinute < startMinute }

    func contains(_ moment: LocalMoment) -> Bool { minutesSinceStart(moment) != nil }

    /// How long the window has been open; nil when it is not.
    func minutesSinceStart(_ moment: LocalMoment) -> Int? {
        let minute = moment.minuteOfDay
        if !isOvernight {
            guard isOn(moment.weekday), minute >= startMinute, minute < endMinute else { return nil }
            return minute - startMinute
        }
        if minute >= startMinute, isOn(moment.weekday) { return minute - startMinute }
        if minute < endMinute, isOn((moment.weekday + 6) % 7) { return minute + 1440 - startMinute }
        return nil
    }

    /// How long it will still be open; nil when it is not.
    func minutesUntilEnd(_ moment: LocalMoment) -> Int? {
        let length = isOvernight ? endMinute + 1440 - startMinute : endMinute - startMinute
        return minutesSinceStart(moment).map { length - $0 }
    }

    /// Whether the moment is less than `minutes` before the window's start or after its end.
    func isNearEdge(_ moment: LocalMoment, minutes: Int) -> Bool {
        let toStart = (startMinute - moment.minuteOfDay + 1440) % 1440
        let fromEnd = (moment.minuteOfDay - endMinute + 2880) % 1440
        return toStart > 0 && toStart < minutes || fromEnd < minutes
    }

    /// Parses `{start, end, days?}`. Returns nil if the window is absent or invalid, because only a wrong JSON type is
    /// an error. Read in source: server-behaviour 10.5, Refusals.
    init?(_ fields: FieldReader?, standardDays: UInt8 = everyDay) throws(FieldMismatch) {
        guard let fields else { return nil }
        let start = TimeOfDay(try fields.string("start") ?? "")
        let end = TimeOfDay(try fields.string("end") ?? "")
        let days = try fields.strings("days").compactMap(LocalMoment.weekday(named:))
        guard let start, let end, start.hour < 24, start != end else { return nil }
        startMinute = start.minutes
        endMinute = end.minutes
        weekdays = days.isEmpty ? standardDays : days.reduce(0) { $0 | 1 << UInt8($1) }
    }

    static func list(_ readers: [FieldReader]) throws(FieldMismatch) -> [TimeWindow] {
        try readers.map { fields throws(FieldMismatch) in try TimeWindow(fields) }.compactMap(\.self)
    }

    private func isOn(_ weekday: Int) -> Bool { weekdays & (1 << UInt8(weekday)) != 0 }
}
