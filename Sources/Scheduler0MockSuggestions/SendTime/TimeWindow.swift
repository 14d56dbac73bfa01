/// A daily time window on certain weekdays. If its end is before its start, it continues past midnight.
struct TimeWindow: Equatable {
    /// Minutes since midnight, 0 to 1439.
    let startMinute: Int
    /// Minutes since midnight, 0 to 1440; the window ends right before it.
    let endMinute: Int
    /// The days on which the window starts, as a bit mask. Bit 0 is Sunday.
    let weekdays: UInt8

    static let everyDay: UInt8 = 0b111_1111
    /// Documented default: 09:00 to 17:00, Monday to Friday.
    static let officeHours = TimeWindow(startMinute: 540, endMinute: 1020, weekdays: 0b011_1110)
    static let never = TimeWindow(startMinute: 0, endMinute: 0, weekdays: 0)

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

    /// Whether the moment is at most `minutes` from the window's start or end, on either side.
    func isNearEdge(_ moment: LocalMoment, minutes: Int) -> Bool {
        [startMinute, endMinute].contains { edge in
            let distance = abs(edge - moment.minuteOfDay)
            return min(distance, 1440 - distance) <= minutes
        }
    }

    private func isOn(_ weekday: Int) -> Bool { weekdays & (1 << UInt8(weekday)) != 0 }
}
