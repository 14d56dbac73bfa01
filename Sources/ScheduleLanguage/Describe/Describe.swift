internal import CivilTime
internal import Cron

/// Describes a five-field cron expression in English that `schedule` parses back to the same runs.
///
/// Returns nil if the expression is invalid, as with a day that does not exist, or if it restricts both day fields.
public func describe(_ cronExpression: String) -> String? {
    CronSentence(cronExpression)?.text
}

/// A cron's five fields and the sentence they make.
struct CronSentence {
    let minutes: [Int]
    let hours: [Int]
    let monthDays: [Int]?
    let months: [Int]?
    let weekdays: [Int]?

    init?(_ expression: String) {
        guard expression.split(separator: " ").count == 5, let values = try? CronSpec(parsing: expression).fieldValues
        else { return nil }
        (minutes, hours) = (values[0], values[1])
        monthDays = values[2].count == 31 ? nil : values[2]
        months = values[3].count == 12 ? nil : values[3]
        weekdays = values[4].count == 7 ? nil : values[4]
        if monthDays != nil, weekdays != nil { return nil }
    }

    var text: String {
        let names = months.map { Self.list($0.map { EnglishNames.monthNames[$0 - 1] }) }
        if let monthDays, let names {
            let isOneDate = monthDays.count == 1 && months?.count == 1
            let dates = isOneDate ? "\(monthDays[0])" : "the \(Self.list(monthDays.map(Self.ordinal))) of"
            return "\(times) on \(dates) \(names) every year"
        }
        let parts = [times, days, names.map { "in \($0)" } ?? ""]
        return parts.filter { !$0.isEmpty }.joined(separator: " ")
    }

    // MARK: Times

    private var times: String {
        let step = Self.step(minutes, count: 60).map { $0 == 1 ? "every minute" : "every \($0) minutes" }
        if hours.count == 24 {
            if let step { return step }
            return minutes == [0]
                ? "every hour" : "at \(Self.list(minutes.map(String.init))) minutes past every hour"
        }
        if let step { return "\(step) \(windows)" }
        if minutes.count == 1, let step = Self.step(hours, count: 24) {
            return "every \(step) hours" + (minutes[0] == 0 ? "" : " at minute \(minutes[0])")
        }
        if minutes.count * hours.count <= 6 {
            return "at " + Self.list(hours.flatMap { hour in minutes.map { Self.clock(hour, $0) } })
        }
        return "at \(Self.list(minutes.map(String.init))) minutes past the hour \(windows)"
    }

    /// The hours as time windows, each ending at minute 59.
    private var windows: String {
        Self.list(
            CronText.stretches(hours).map {
                "between \(Self.clock($0.lowerBound, 0)) and \(Self.clock($0.upperBound, 59))"
            })
    }

    // MARK: Days

    private var days: String {
        if let weekdays {
            return weekdays == [1, 2, 3, 4, 5]
                ? "on weekdays" : "on " + Self.list(weekdays.map { EnglishNames.weekdayNames[$0] + "s" })
        }
        if let monthDays { return "on the \(Self.list(monthDays.map(Self.ordinal))) of every month" }
        return hours.count == 24 || Self.step(minutes, count: 60) != nil ? "" : "every day"
    }

    // MARK: Words

    /// Returns the step if the values start at 0 and divide `count` evenly.
    private static func step(_ values: [Int], count: Int) -> Int? {
        guard values.count > 1, count % values.count == 0 else { return nil }
        let step = count / values.count
        return values == Array(stride(from: 0, to: count, by: step)) ? step : nil
    }

    static func clock(_ hour: Int, _ minute: Int) -> String {
        "\(hour < 10 ? "0" : "")\(hour):\(minute < 10 ? "0" : "")\(minute)"
    }

    static func ordinal(_ value: Int) -> String {
        "\(value)" + ([1: "st", 21: "st", 31: "st", 2: "nd", 22: "nd", 3: "rd", 23: "rd"][value] ?? "th")
    }

    private static func list(_ items: [String]) -> String {
        guard let last = items.last, items.count > 1 else { return items.first ?? "" }
        return items.dropLast().joined(separator: ", ") + " and " + last
    }
}
