internal import CivilTime

/// Why a candidate time is rejected. Observed: server-behaviour 10.5, Search, 3.
enum SendTimeRejection: String {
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
        let codes = rejections(senderAt: sender, ofRecipients: against)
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

    /// Returns why a time is rejected, given what speaks against it for each recipient.
    private func rejections(
        senderAt moment: LocalMoment?, ofRecipients against: [[SendTimeRejection]]
    ) -> Set<SendTimeRejection> {
        var codes: Set<SendTimeRejection> = []
        if let sender = request.sender, let moment {
            if request.constraints.respectsQuietHours, sender.quietHours?.contains(moment) == true {
                return [.senderQuietHours]
            }
            if isBusy(sender, moment) { codes.insert(.calendarBusy) }
        }
        if isCovered(against.map(\.isEmpty)) { return codes }
        let policy = request.groupPolicy
        if policy.strategy == .majority || policy.minimumCoverage ?? 1 < 1 {
            codes.insert(.insufficientRecipientCoverage)
        }
        return codes.union(against.joined())
    }

    private func isBusy(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> Bool {
        calendars[party.id]?.contains { $0.contains(moment.instant) } ?? false
    }

    /// Whether the time suits enough recipients. Observed: server-behaviour 10.5, Search, 4. Under
    /// `primary_recipients`, everybody is required if nobody has the role `primary`.
    private func isCovered(_ isValid: [Bool]) -> Bool {
        let share = Double(isValid.count(where: \.self)) / Double(isValid.count)
        switch request.groupPolicy.strategy {
        case .allRecipients: return share >= request.groupPolicy.minimumCoverage ?? 1
        case .majority: return share >= request.groupPolicy.minimumCoverage ?? 0.5
        case .bestEffort: return true
        case .primaryRecipients:
            let hasPrimary = request.recipients.contains(where: \.isPrimary)
            return zip(request.recipients, isValid).allSatisfy { $1 || hasPrimary && !$0.isPrimary }
        }
    }

    // MARK: Score

    private func score(
        _ instant: Instant, _ sender: LocalMoment?, _ recipients: [LocalMoment], _ validCount: Int
    ) -> CandidateScore {
        let count = Double(recipients.count)
        let working = Double(zip(request.recipients, recipients).count { $0.workingHours.contains($1) }) / count
        let preferred = Double(recipients.count(where: request.preferences.prefers)) / count
        let overlaps = request.preferences.prefersOverlap && request.isSenderWorkingOrAbsent(sender)
        let delay = instant - search.referenceTime
        let promptness = max(0, 1 - Double(delay.milliseconds) / Double(search.horizon.milliseconds))
        var penalties = CandidateScore.penalty(request, recipients)
        let isPressing = request.message.priority == .high || request.message.priority == .urgent
        if isPressing, delay > .hours(48) { penalties += 0.15 }
        return CandidateScore(
            workingHours: working, preferredWindow: preferred, senderOverlap: overlaps ? working : 0,
            coverage: Double(validCount) / count, priority: request.message.priority.share, delay: promptness,
            day: recipients.first.map(CandidateScore.dayShare) ?? 0, penalties: penalties)
    }
}

extension SendTimeRequest {
    func isHoliday(_ moment: LocalMoment) -> Bool {
        !holidays.isEmpty && holidays.contains(moment.dateTime.date.description)
    }

    fileprivate func isSenderWorkingOrAbsent(_ moment: LocalMoment?) -> Bool {
        guard let sender, let moment else { return true }
        return sender.workingHours.contains(moment)
    }
}

extension SendTimeRequest.Preferences {
    func prefers(_ moment: LocalMoment) -> Bool { preferredWindows.contains { $0.contains(moment) } }
}
