/// Writes sets as fields of a cron: `*`, `*/5`, `9-17`, `1,15`.
enum CronText {
    /// The first two fields.
    static func times(minutes: [Int], hours: [Int]) -> String {
        "\(field(Set(minutes), 0...59)) \(field(Set(hours), 0...23))"
    }

    /// The last three fields.
    static func days(_ days: CronDays) -> String {
        let weekdays = field(days.weekdays ?? [], 0...6, allowsStep: false)
        return "\(field(days.monthDays ?? [], 1...31)) \(months(days.months ?? [])) \(weekdays)"
    }

    static func months(_ months: Set<Int>) -> String { field(months, 1...12, allowsStep: months.count > 4) }

    static func field(_ values: Set<Int>, _ bounds: ClosedRange<Int>, allowsStep: Bool = true) -> String {
        let sorted = values.sorted()
        guard let first = sorted.first, let last = sorted.last, sorted.count < bounds.count else { return "*" }
        if first == last { return String(first) }
        let distances = zip(sorted.dropFirst(), sorted).map(-)
        if allowsStep, let step = distances.first, step > 1, distances.allSatisfy({ $0 == step }) {
            let reachesEnd = last + step > bounds.upperBound
            if first == bounds.lowerBound, reachesEnd { return "*/\(step)" }
            if sorted.count > 2 { return "\(first)-\(reachesEnd ? bounds.upperBound : last)/\(step)" }
        }
        return stretches(sorted).map { stretch in
            stretch.count > 2
                ? "\(stretch.lowerBound)-\(stretch.upperBound)" : stretch.map(String.init).joined(separator: ",")
        }.joined(separator: ",")
    }

    /// Groups consecutive numbers into ranges.
    static func stretches(_ sorted: [Int]) -> [ClosedRange<Int>] {
        sorted.reduce(into: []) { stretches, value in
            if let last = stretches.last, last.upperBound == value - 1 {
                stretches[stretches.count - 1] = last.lowerBound...value
            } else {
                stretches.append(value...value)
            }
        }
    }
}
