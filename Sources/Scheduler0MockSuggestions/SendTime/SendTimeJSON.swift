package import CivilTime
package import WireJSON

/// Finds the best times to send a message to people in several zones.
///
/// The function is pure, so the same request and reference time give the same result.
///
/// Read in source: server-behaviour 10.5 (`POST /ai/suggestions/time`).
///
/// - Parameters:
///   - body: the request as it was sent.
///   - now: the reference time of a request that has none.
///   - requestID: the `request_id` of the response (`req_` and a ksuid).
/// - Returns: the `data` of the response, even if no time is suitable, or what is wrong with the request.
package func suggestSendTimes(_ body: JSON, now: Instant, requestID: String) -> Result<JSON, SendTimeProblem> {
    let request: SendTimeRequest
    do { request = try SendTimeRequest(body) } catch { return .failure(SendTimeProblem(error)) }
    do {
        let search = try SendTimeSearch(request, now: now)
        let found = try search.run()
        return .success(SendTimeWriter(search).json(found, requestID: requestID))
    } catch {
        return .failure(error)
    }
}

/// Serialises a search result with the real server's keys, in the same order. The search window is in UTC, and each
/// person's times are in their own zone.
struct SendTimeWriter {
    private let search: SendTimeSearch
    private let request: SendTimeRequest
    private let isUrgent: Bool

    init(_ search: SendTimeSearch) {
        self.search = search
        request = search.request
        isUrgent = request.message.priority == .urgent
    }

    func json(_ found: SendTimeSearch.Found, requestID: String) -> JSON {
        let now = SendTimeEvaluator(search).evaluate(search.referenceTime)
        let immediate = isUrgent ? [suggestion(now, rank: 1, isImmediate: true)] : []
        let suggestions = found.suggestions.enumerated().map {
            suggestion($0.element, rank: $0.offset + immediate.count + 1)
        }
        let options = request.options
        var members: JSONObject = [
            "request_id": .string(requestID),
            "reference_time": .string(options.referenceTime ?? search.referenceTime.rfc3339()),
            "policy": ["id": "default_send_time", "version": "1.0.0"],
            "engine": ["version": "1.0.0", "timezone_database_version": "system"],
            "suggestions": .array(immediate + suggestions), "search": summary(found),
        ]
        if options.summarizesRejections { members.append("rejected_summary", rejectedSummary(found)) }
        if found.suggestions.isEmpty, !isUrgent { members.append("no_suggestion", noSuggestion(found)) }
        if options.evaluatesSendNow { members.append("send_now", sendNow(now)) }
        members.append("warnings", .array(warnings()))
        if let metadata = request.metadata { members.append("metadata", metadata) }
        return .object(members)
    }

    // MARK: One suggestion

    private func suggestion(_ evaluation: SendTimeEvaluation, rank: Int, isImmediate: Bool = false) -> JSON {
        var members: JSONObject = [
            "id": .string("sts_\(zeroPadded(rank))"),
            "send_at": .string(evaluation.sender?.text ?? evaluation.instant.rfc3339()),
            "label": .string(isImmediate ? "Send now" : label(evaluation)),
            "score": decimal(isImmediate ? 1 : Double(evaluation.score.hundredths) / 100),
            "rank": .int(Int64(rank)),
            "reason": .string(isImmediate ? Self.urgentReason : reason(evaluation)),
        ]
        if let sender = request.sender, let moment = evaluation.sender {
            members.append("sender_local", .object(local(sender, moment)))
        }
        members.append("recipient_local_times", recipientTimes(evaluation))
        members.append("coverage", coverage(evaluation))
        if request.options.explainsScores { members.append("score_breakdown", breakdown(evaluation.score)) }
        let flags = isImmediate ? ["IMMEDIATE_SEND_RECOMMENDED", "URGENT_MESSAGE"] : flags(evaluation)
        if !flags.isEmpty { members.append("flags", .array(flags.map(JSON.string))) }
        return .object(members)
    }

    private static let urgentReason = "The message is urgent and should be sent immediately."

    /// "Today morning", "Monday evening", by the clock of the first recipient.
    private func label(_ evaluation: SendTimeEvaluation) -> String {
        guard let moment = evaluation.recipients.first else { return "" }
        let today = moment.zone.civil(at: search.referenceTime).date
        let days = moment.dateTime.date.daysSinceEpoch - today.daysSinceEpoch
        let day =
            switch days {
            case 0: "Today"
            case 1: "Tomorrow"
            default: moment.dayName
            }
        switch moment.dateTime.hour {
        case ..<12: return "\(day) morning"
        case ..<17: return "\(day) afternoon"
        default: return "\(day) evening"
        }
    }

    /// One sentence: who is at work, who prefers the time, whether the sender is there.
    private func reason(_ evaluation: SendTimeEvaluation) -> String {
        let working = zip(request.recipients, evaluation.recipients).count { $0.workingHours.contains($1) }
        let total = request.recipients.count
        var parts = ["Within working hours for \(working == total ? "all" : "\(working) of \(total)") recipients"]
        if evaluation.recipients.contains(where: request.preferences.prefers) { parts.append("in a preferred window") }
        if working > 0, request.isSenderWorking(evaluation.sender) { parts.append("while the sender is working") }
        return parts.joined(separator: ", ") + "."
    }

    private func recipientTimes(_ evaluation: SendTimeEvaluation) -> JSON {
        .array(
            zip(request.recipients, evaluation.recipients).map { party, moment in
                .object(JSONObject([(key: "recipient_id", value: .string(party.id))] + local(party, moment).members))
            })
    }

    private func local(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> JSONObject {
        [
            "datetime": .string(moment.text), "timezone": .string(party.zone.identifier),
            "day": .string(moment.dayCode), "time": .string(moment.clock),
            "within_working_hours": .bool(party.workingHours.contains(moment)),
            "within_quiet_hours": .bool(party.quietHours?.contains(moment) ?? false),
            "is_weekend": .bool(moment.isWeekend), "is_holiday": .bool(request.isHoliday(moment)),
        ]
    }

    private func coverage(_ evaluation: SendTimeEvaluation) -> JSON {
        let total = evaluation.recipients.count
        return [
            "valid_recipients": .int(Int64(evaluation.validCount)), "total_recipients": .int(Int64(total)),
            "ratio": decimal(Double(evaluation.validCount) / Double(total)),
        ]
    }

    private func breakdown(_ score: CandidateScore) -> JSON {
        .object(
            JSONObject(
                score.weighted.map { (key: $0.key, value: decimal($0.value)) }
                    + [(key: "penalties", value: decimal(score.penalties))]))
    }

    private func flags(_ evaluation: SendTimeEvaluation) -> [String] {
        let pairs = zip(request.recipients, evaluation.recipients)
        var flags: [String] = []
        if pairs.contains(where: { ($0.workingHours.minutesSinceStart($1) ?? 60) < 60 }) {
            flags.append("RECIPIENT_WORKDAY_START")
        }
        if request.isSenderWorking(evaluation.sender), pairs.contains(where: { $0.workingHours.contains($1) }) {
            flags.append("SENDER_RECIPIENT_OVERLAP")
        }
        if evaluation.recipients.contains(where: request.preferences.prefers) {
            flags.append("PREFERRED_RECIPIENT_WINDOW")
        }
        return flags
    }

    // MARK: The search as a whole

    private func summary(_ found: SendTimeSearch.Found) -> JSON {
        [
            "window_start": .string(search.windowStart.rfc3339()), "window_end": .string(search.windowEnd.rfc3339()),
            "candidate_interval_minutes": .int(request.options.intervalMinutes),
            "candidates_generated": .int(Int64(found.generatedCount)),
            "candidates_rejected": .int(Int64(found.rejectedCount)),
            "candidates_scored": .int(Int64(found.generatedCount - found.rejectedCount)),
        ]
    }

    /// Returns the count for each rejection code, sorted by key as Go serialises maps.
    private func rejectedSummary(_ found: SendTimeSearch.Found) -> JSON {
        let counts = found.rejections.sorted { $0.key.rawValue < $1.key.rawValue }
        return .object(JSONObject(counts.map { (key: $0.key.rawValue, value: JSON.int(Int64($0.value))) }))
    }

    private func noSuggestion(_ found: SendTimeSearch.Found) -> JSON {
        let advice = SendTimeRejection.allCases.filter { found.rejections[$0] != nil }.map(\.advice)
        let widen = "Widen the search window with search_horizon_days or latest_send_at."
        return [
            "code": "NO_VALID_CANDIDATES",
            "message": "no candidate time satisfies the constraints within the search window",
            "recommendations": .array((advice + [widen]).map(JSON.string)),
        ]
    }

    /// Sending now is recommended for an urgent message or a score of at least 0.7. Read in source: server-behaviour
    /// 10.5, Answer.
    private func sendNow(_ evaluation: SendTimeEvaluation) -> JSON {
        let hundredths = isUrgent ? 100 : evaluation.score.hundredths
        let isRecommended = hundredths >= 70
        let timing = isRecommended ? "The current time is a good time to send." : "A better time to send is coming up."
        let reason = isUrgent ? Self.urgentReason : timing
        return [
            "recommended": .bool(isRecommended), "score": decimal(Double(hundredths) / 100),
            "reason": .string(reason), "recipient_local_times": recipientTimes(evaluation),
        ]
    }

    /// Returns a warning for each person with default working hours, and one if holidays are to be avoided but none are
    /// listed.
    private func warnings() -> [JSON] {
        let people = [request.sender].compactMap(\.self) + request.recipients
        var warnings: [JSON] = people.filter(\.hasDefaultHours).map { party in
            [
                "code": "RECIPIENT_WORKING_HOURS_DEFAULTED",
                "message": .string("\(party.id) has no working hours; Monday to Friday, 09:00 to 17:00, was used"),
                "participant_id": .string(party.id),
            ]
        }
        if request.constraints.avoidsHolidays, request.holidays.isEmpty {
            warnings.append([
                "code": "HOLIDAY_POLICY_UNAVAILABLE",
                "message": "holidays cannot be avoided: holiday_policy has no dates",
            ])
        }
        return warnings
    }
}

/// Rounds to two decimal places.
private func decimal(_ value: Double) -> JSON { .double((value * 100).rounded() / 100) }

extension SendTimeRejection {
    /// The recommendation to give when no time is suitable and this rejection occurred.
    fileprivate var advice: String {
        switch self {
        case .belowMinimumDelay: "Lower minimum_delay_seconds."
        case .recipientOutsideWorkingHours: "Set working_hours_only to false, or widen the recipients' working hours."
        case .recipientQuietHours: "Set respect_quiet_hours to false, or shorten the recipients' quiet hours."
        case .senderQuietHours: "Set respect_quiet_hours to false, or shorten the sender's quiet hours."
        case .weekend: "Set avoid_weekends to false."
        case .holiday: "Set avoid_holidays to false."
        case .calendarBusy: "Set require_calendar_free to false, or search a longer window."
        case .insufficientRecipientCoverage: "Choose a group_policy that asks for fewer recipients."
        }
    }
}
