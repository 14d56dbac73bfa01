/// Copies the days, times, zones, starts and ends that a prompt states once to all the schedules they apply to.
enum FrameSharing {
    static func shared(_ frames: [Frame]) -> [Frame] {
        guard frames.count > 1 else { return frames }
        var result = frames
        replaceDays(&result)
        followDates(&result)
        shareDaysAndTimes(&result)
        shareRepetition(&result)
        shareMonths(&result)
        shareZones(&result)
        shareBounds(&result)
        return result
    }

    /// "every day at 8, but at 10 on Sundays"
    private static func replaceDays(_ frames: inout [Frame]) {
        for place in frames.indices where frames[place].isReplacement {
            guard let days = frames[place].days?.days else { continue }
            frames[place].days?.repetition = .always
            for index in frames.indices where !frames[index].isReplacement {
                let isOther = frames[index].days?.days.isDisjoint(with: days) ?? false
                if !isOther { frames[index].exceptions.append(Exception(days: days)) }
                if !frames[index].hasDay { frames[index].dayStep = Amount.day }
            }
        }
    }

    /// "every Monday and on the 1st, at 9am" has one time, "at 8 and in the evening at 9, every Monday" one day.
    private static func shareDaysAndTimes(_ frames: inout [Frame]) {
        for index in frames.indices {
            let isOwnInterval = frames[index].timeStep != nil && frames.allSatisfy { $0.hasDay || $0.timeStep != nil }
            if !frames[index].hasDay, frames[index].elapsed.isEmpty, !isOwnInterval,
                let other = nearest(frames, index, { $0.hasDay })
            {
                frames[index].shareDays(of: other)
            }
            let hasTime = frames[index].hasTime || !frames[index].dayParts.isEmpty
            // A window inherits an interval but not a time: "at 11am today and tomorrow from 2 to 6pm".
            let isStretch = !frames[index].windows.isEmpty
            if !hasTime, let other = nearest(frames, index, { isStretch ? $0.timeStep != nil : $0.hasTime }) {
                frames[index].shareTimes(of: other)
            }
        }
    }

    /// Makes single weekdays recur if the first schedule does ("every Monday at 9am and Friday at 5pm") or the last is
    /// weekly ("Monday at 9am and Friday at 3pm every week").
    private static func shareRepetition(_ frames: inout [Frame]) {
        let first = frames.first
        let repeatsWeekly =
            first?.days.map { $0.repetition != .single } ?? false || first?.dayStep?.count == 1
            || first?.monthDays.map { $0.scope == .everyMonth || $0.scope == .theMonth && !$0.isMonthEnd } ?? false
            // "full on Sunday at 1, incremental Mon-Sat at 1"
            || frames.contains {
                $0.isBehindComma && $0.days.map { $0.repetition != .single && $0.days.count > 2 } ?? false
            }
        let isTimetable = frames.allSatisfy { $0.days?.repetition == .single && $0.moments.isEmpty && $0.dates.isEmpty }
        let repeats = frames.contains { $0.days.map { $0.repetition != .single } ?? false }
        let isWeekly = frames.last?.dayStep == Amount(count: 1, unit: .week)
        for index in frames.indices {
            frames[index].isOneOfSeveral = isTimetable
            if repeats { frames[index].monthDays?.isEvery = true }
            guard frames[index].days?.repetition == .single else { continue }
            if repeatsWeekly, frames[index].moments.isEmpty, frames[index].dates.isEmpty {
                frames[index].days?.repetition = .always
            }
            if isWeekly, frames[index].dayStep == nil { frames[index].dayStep = frames.last?.dayStep }
        }
    }

    /// Takes missing months from the last schedule, or else from the first: "on the 1st at 9am and on the 15th at 5pm
    /// of every month".
    private static func shareMonths(_ frames: inout [Frame]) {
        let ends = [frames.last, frames.first].compactMap(\.self)
        let step = ends.lazy.compactMap(\.dayStep).first { $0.unit == .month || $0.unit == .quarter }
        let scope = ends.lazy.compactMap { $0.monthDays?.scope }.first { $0 != .unspecified } ?? .unspecified
        for index in frames.indices where frames[index].monthDays?.scope == .unspecified {
            if frames[index].dayStep == nil { frames[index].dayStep = step }
            frames[index].monthDays?.scope = scope
        }
    }

    /// Counts a weekday from the previous schedule's date: "on Monday the 16th, and remind them on Friday".
    private static func followDates(_ frames: inout [Frame]) {
        for index in frames.indices.dropFirst() {
            guard let day = frames[index].days?.single, frames[index].moments.isEmpty, frames[index].dates.isEmpty,
                frames[index].monthDays == nil
            else { continue }
            let before = frames[index - 1]
            let monthDay = before.monthDays.flatMap { $0.scope == .unspecified && !$0.isEvery ? $0.days.last : nil }
            let named = before.isYearly ? nil : before.dates.last.map(DayReference.date)
            guard let date = named ?? monthDay.map({ .inMonth($0) }) else { continue }
            frames[index].moments = [.counted(1, [day], from: date)]
            frames[index].days = nil
        }
    }

    private static func shareZones(_ frames: inout [Frame]) {
        let zone = frames.compactMap(\.zone).last
        for index in frames.indices where !frames[index].isInOwnZone { frames[index].zone = frames[index].zone ?? zone }
    }

    /// The last schedule's start and end also apply to earlier schedules that have none.
    private static func shareBounds(_ frames: inout [Frame]) {
        guard let last = frames.last else { return }
        for index in frames.indices.dropLast()
        where frames[index].end == nil && frames[index].lasting == nil && frames[index].start == nil {
            frames[index].period = frames[index].period ?? last.period
            (frames[index].start, frames[index].end, frames[index].lasting) = (last.start, last.end, last.lasting)
        }
    }

    /// Returns the nearest earlier frame that satisfies the condition, or else the nearest later one.
    private static func nearest(_ frames: [Frame], _ index: Int, _ condition: (Frame) -> Bool) -> Frame? {
        frames[..<index].last(where: condition) ?? frames[(index + 1)...].first(where: condition)
    }
}
