internal import CivilTime

/// Why a candidate time is rejected. Read in source: server-behaviour 10.5, Search, 3.
enum SendTimeRejection: String, CaseIterable {
    case belowMinimumDelay = "BELOW_MINIMUM_DELAY"
    case recipientOutsideWorkingHours = "RECIPIENT_OUTSIDE_WORKING_HOURS"
    case recipientQuietHours = "RECIPIENT_QUIET_HOURS"
    case senderQuietHours = "SENDER_QUIET_HOURS"
    case weekend = "WEEKEND"
    case holiday = "HOLIDAY"
    case calendarBusy = "CALENDAR_BUSY"
    case insufficientRecipientCoverage = "INSUFFICIENT_RECIPIENT_COVERAGE"
}

/// The score of one candidate time, and any reasons to reject it.
struct SendTimeEvaluation {
    let instant: Instant
    /// The sender's local time, or nil without a sender.
    let sender: LocalMoment?
    /// The recipients' local times, in request order.
    let recipients: [LocalMoment]
    /// The number of recipients for whom the time meets every constraint.
    let validCount: Int
    /// Every rejection code that applies. The set is empty if the time is acceptable.
    let rejections: Set<SendTimeRejection>
    let score: CandidateScore
}

/// Checks candidate times against a search's constraints and scores them.
struct SendTimeEvaluator {
    private let search: SendTimeSearch
    private let request: SendTimeRequest
    /// The recipients' distinct zones, and each recipient's index into them.
    private let zones: [Zone]
    private let zonePlaces: [Int]
    private let calendars: [String: [BusyCalendar]]

    init(_ search: SendTimeSearch) {
        self.search = search
        request = search.request
        let zones = Array(Set(request.recipients.map(\.zone)))
        self.zones = zones
        zonePlaces = request.recipients.map { zones.firstIndex(of: $0.zone) ?? 0 }
        let entries = request.constraints.requiresFreeCalendar ? request.availability : []
        calendars = Dictionary(grouping: entries, by: \.participantID).mapValues { $0.map(\.busy) }
    }

    func evaluate(_ instant: Instant) -> SendTimeEvaluation {
        let moments = zones.map { LocalMoment(instant, in: $0) }
        let recipients = zonePlaces.map { moments[$0] }
        let sender = request.sender.map { LocalMoment(instant, in: $0.zone) }
        let against = zip(request.recipients, recipients).map(rejections)
        var codes = sender.map { rejections(ofSenderAt: $0) } ?? []
        if instant < search.referenceTime + request.constraints.minimumDelay { codes.insert(.belowMinimumDelay) }
        if !isCovered(against.map(\.isEmpty)) { codes.insert(.insufficientRecipientCoverage) }
        if !codes.isEmpty { for some in against { codes.formUnion(some) } }
        let validCount = against.count(where: \.isEmpty)
        return SendTimeEvaluation(
            instant: instant, sender: sender, recipients: recipients, validCount: validCount, rejections: codes,
            score: score(instant, sender, recipients, validCount))
    }

    // MARK: Rejections

    private func rejections(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> [SendTimeRejection] {
        let constraints = request.constraints
        var codes: [SendTimeRejection] = []
        if constraints.worksOnly, !party.workingHours.contains(moment) { codes.append(.recipientOutsideWorkingHours) }
        if constraints.respectsQuietHours, party.quietHours?.contains(moment) == true {
            codes.append(.recipientQuietHours)
        }
        if constraints.avoidsWeekends, moment.isWeekend { codes.append(.weekend) }
        if constraints.avoidsHolidays, request.isHoliday(moment) { codes.append(.holiday) }
        if isBusy(party, moment) { codes.append(.calendarBusy) }
        return codes
    }

    private func rejections(ofSenderAt moment: LocalMoment) -> Set<SendTimeRejection> {
        guard let sender = request.sender else { return [] }
        var codes: Set<SendTimeRejection> = []
        if request.constraints.respectsQuietHours, sender.quietHours?.contains(moment) == true {
            codes.insert(.senderQuietHours)
        }
        if isBusy(sender, moment) { codes.insert(.calendarBusy) }
        return codes
    }

    private func isBusy(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> Bool {
        calendars[party.id]?.contains { $0.contains(moment.instant) } ?? false
    }

    /// Whether the time suits enough recipients. Read in source: server-behaviour 10.5, Search, 4. Under
    /// `primary_recipients`, everybody is required if nobody has the role `primary`.
    private func isCovered(_ isValid: [Bool]) -> Bool {
        let share = Double(isValid.count(where: \.self)) / Double(isValid.count)
        switch request.groupPolicy.strategy {
        case .allRecipients: return share >= request.groupPolicy.minimumCoverage ?? 1
        case .majority: return share >= request.groupPolicy.minimumCoverage ?? 0.5
        case .bestEffort: return share > 0
        case .primaryRecipients:
            let hasPrimary = request.recipients.contains(where: \.isPrimary)
            return zip(request.recipients, isValid).allSatisfy { $1 || hasPrimary && !$0.isPrimary }
        }
    }

    // MARK: Score

    private func score(
        _ instant: Instant, _ sender: LocalMoment?, _ recipients: [LocalMoment], _ validCount: Int
    ) -> CandidateScore {
        var (working, preferred, penalties) = (0.0, 0.0, 0.0)
        let preferences = request.preferences
        for (party, moment) in zip(request.recipients, recipients) {
            let isWorking = party.workingHours.contains(moment)
            if isWorking { working += 1 }
            // Without preferred windows, the working hours count as preferred.
            if preferences.preferredWindows.isEmpty ? isWorking : preferences.prefers(moment) { preferred += 1 }
            penalties += CandidateScore.penalty(party, moment)
            if preferences.avoidedWindows.contains(where: { $0.contains(moment) }) { penalties += 0.10 }
        }
        let count = Double(recipients.count)
        let isPressing = request.message.priority == .high || request.message.priority == .urgent
        if isPressing, instant - search.referenceTime > .hours(48) { penalties += 0.15 * count }
        // The overlap gets the full score if there is no sender or the request does not ask for overlap.
        let isAlone = request.sender == nil || !preferences.prefersOverlap
        return CandidateScore(
            workingHours: working / count, preferredWindow: preferred / count,
            senderOverlap: isAlone || request.isSenderWorking(sender) ? 1 : 0, coverage: Double(validCount) / count,
            priority: request.message.priority.share, delay: promptness(instant),
            day: recipients.first.map(CandidateScore.dayShare) ?? 0, penalties: penalties / count)
    }

    /// 1 at the beginning of the search window, 0 at its end.
    private func promptness(_ instant: Instant) -> Double {
        let length = (search.windowEnd - search.windowStart).milliseconds
        guard length > 0 else { return 1 }
        return 1 - min(max(Double((instant - search.windowStart).milliseconds) / Double(length), 0), 1)
    }
}

extension SendTimeRequest {
    func isHoliday(_ moment: LocalMoment) -> Bool {
        !holidays.isEmpty && holidays.contains(moment.dateTime.date.description)
    }

    func isSenderWorking(_ moment: LocalMoment?) -> Bool {
        guard let sender, let moment else { return false }
        return sender.workingHours.contains(moment)
    }
}

extension SendTimeRequest.Preferences {
    func prefers(_ moment: LocalMoment) -> Bool { preferredWindows.contains { $0.contains(moment) } }
}
