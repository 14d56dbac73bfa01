internal import CivilTime

/// The components of a candidate time's score, each from 0 to 1.
///
/// Observed: server-behaviour 10.5, Search, 5. A component about recipients is the fraction of them who meet its
/// condition.
struct CandidateScore {
    let workingHours: Double
    let preferredWindow: Double
    let senderOverlap: Double
    let coverage: Double
    let priority: Double
    let delay: Double
    let day: Double
    /// The amount subtracted from the weighted sum. It is never negative.
    let penalties: Double

    /// Each component multiplied by its weight, under its name in `score_breakdown`.
    var weighted: KeyValuePairs<String, Double> {
        [
            "recipient_working_hours": 0.30 * workingHours, "preferred_recipient_window": 0.20 * preferredWindow,
            "sender_recipient_overlap": 0.15 * senderOverlap, "recipient_coverage": 0.15 * coverage,
            "message_priority": 0.10 * priority, "delay_preference": 0.05 * delay, "day_preference": 0.05 * day,
        ]
    }

    /// The total score, from 0 to 100.
    var hundredths: Int {
        let sum = weighted.reduce(0) { $0 + $1.value } - penalties
        return Int((min(max(sum, 0), 1) * 100).rounded())
    }

    /// Returns the penalty for sending at the recipients' local times. Each cause counts once, if it applies to anyone.
    static func penalty(_ request: SendTimeRequest, _ moments: [LocalMoment]) -> Double {
        var sum = 0.0
        func add(_ amount: Double, if applies: (SendTimeRequest.Party, LocalMoment) -> Bool) {
            if zip(request.recipients, moments).contains(where: applies) { sum += amount }
        }
        add(0.10) { _, moment in moment.dateTime.hour == 12 }
        add(0.10) { party, moment in party.workingHours.minutesUntilEnd(moment) ?? .max <= 30 }
        add(0.03) { party, moment in party.workingHours.minutesSinceStart(moment) ?? .max < 15 }
        add(0.10) { party, moment in party.quietHours?.isNearEdge(moment, minutes: 30) == true }
        add(0.10) { _, moment in moment.weekday == 5 && moment.dateTime.hour >= 15 }
        add(0.10) { _, moment in request.preferences.avoidedWindows.contains { $0.contains(moment) } }
        return sum
    }

    /// The day preference, which is 0.2 at weekends, 0.5 on Fridays and 1 on other days.
    static func dayShare(_ moment: LocalMoment) -> Double {
        if moment.isWeekend { return 0.2 }
        return moment.weekday == 5 ? 0.5 : 1
    }
}

extension SendTimeRequest.Priority {
    var share: Double {
        switch self {
        case .urgent: 1
        case .high: 0.8
        case .normal: 0.6
        case .low: 0.4
        }
    }
}
