package import CivilTime
package import WireJSON

/// Finds the best times to send a message to people in several zones.
///
/// The function is pure, so the same request and reference time give the same result.
///
/// Observed: server-behaviour 10.5 (`POST /ai/suggestions/time`).
///
/// - Parameters:
///   - body: the request as it was sent.
///   - now: the reference time of a request that has none.
///   - requestID: the `request_id` of the response (`req_` and a ksuid).
///   - isStrict: whether to read the window at a JSON pointer as the real server does. See `TimeWindowReader`.
/// - Returns: the `data` of the response, even if no time is suitable, or what is wrong with the request.
package func suggestSendTimes(
    _ body: JSON, now: Instant, requestID: String, isStrict: @escaping (String) -> Bool = { _ in false }
) -> Result<JSON, SendTimeProblem> {
    let request: SendTimeRequest
    let windows = TimeWindowReader(isStrict: isStrict)
    do { request = try SendTimeRequest(body, windows: windows) } catch { return .failure(SendTimeProblem(error)) }
    do {
        let search = try SendTimeSearch(request, now: now)
        let found = try search.run()
        return .success(SendTimeWriter(search).json(found, requestID: requestID))
    } catch {
        return .failure(error)
    }
}

/// Serialises a search result with the real server's keys, in the same order. Each person's times are in their own
/// zone, and the others in UTC.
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
        let evaluator = SendTimeEvaluator(search)
        let immediate =
            isUrgent ? [suggestion(evaluator.evaluate(search.soonest), rank: 1, isImmediate: true)] : []
        let suggestions = found.suggestions.enumerated().map {
            suggestion($0.element, rank: $0.offset + immediate.count + 1)
        }
        let options = request.options
        var members: JSONObject = [
            "request_id": .string(requestID),
            "reference_time": .string(options.referenceTime ?? search.referenceTime.wholeSeconds.rfc3339()),
            "policy": ["id": "default_send_time", "version": "1.0.0"],
            "engine": ["version": "1.0.0", "timezone_database_version": "system"],
            "suggestions": .array(immediate + suggestions), "search": summary(found),
        ]
        if options.summarizesRejections, !found.rejections.isEmpty {
            members.append("rejected_summary", rejectedSummary(found))
        }
        if found.suggestions.isEmpty, !isUrgent { members.append("no_suggestion", Self.noSuggestion) }
        if options.evaluatesSendNow { members.append("send_now", sendNow(evaluator.evaluate(search.soonest))) }
        members.append("warnings", .array(warnings()))
        if let metadata = request.metadata { members.append("metadata", metadata) }
        return .object(members)
    }

    // MARK: One suggestion

    private func suggestion(_ evaluation: SendTimeEvaluation, rank: Int, isImmediate: Bool = false) -> JSON {
        var members: JSONObject = [
            "id": .string("sts_\(zeroPadded(rank))"),
            "send_at": .string(evaluation.instant.wholeSeconds.rfc3339()),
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
        if request.options.explainsScores {
            members.append("score_breakdown", breakdown(evaluation.score, isImmediate: isImmediate))
        }
        let flags = isImmediate ? ["IMMEDIATE_SEND_RECOMMENDED", "URGENT_MESSAGE"] : flags(evaluation)
        if !flags.isEmpty { members.append("flags", .array(flags.map(JSON.string))) }
        return .object(members)
    }

    private static let urgentReason = "Urgent message: immediate delivery is recommended."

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

    /// The real server always begins with the working hours, even for a time outside them.
    private func reason(_ evaluation: SendTimeEvaluation) -> String {
        let name = request.recipients.first?.displayName ?? "the recipient"
        var text = "This falls within \(name)'s working hours."
        if evaluation.score.preferredWindow > 0 { text += " It matches a preferred recipient window." }
        if evaluation.score.senderOverlap > 0 { text += " It also overlaps with the sender's working hours." }
        if isWorkdayStart(evaluation) { text += " It is near the start of the recipient's working day." }
        return text
    }

    private func recipientTimes(_ evaluation: SendTimeEvaluation) -> JSON {
        .array(zip(request.recipients, evaluation.recipients).map(recipientTime))
    }

    private func recipientTime(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> JSON {
        var members = JSONObject([(key: "recipient_id", value: .string(party.id))] + local(party, moment).members)
        members.append("within_working_hours", .bool(party.workingHours.contains(moment)))
        members.append("within_quiet_hours", .bool(party.quietHours?.contains(moment) ?? false))
        members.append("is_weekend", .bool(moment.isWeekend))
        members.append("is_holiday", .bool(request.isHoliday(moment)))
        return .object(members)
    }

    private func local(_ party: SendTimeRequest.Party, _ moment: LocalMoment) -> JSONObject {
        [
            "datetime": .string(moment.text), "timezone": .string(party.timezone),
            "day": .string(moment.dayCode), "time": .string(moment.clock),
        ]
    }

    private func coverage(_ evaluation: SendTimeEvaluation) -> JSON {
        let total = evaluation.recipients.count
        return [
            "valid_recipients": .int(Int64(evaluation.validCount)), "total_recipients": .int(Int64(total)),
            "ratio": decimal(Double(evaluation.validCount) / Double(total)),
        ]
    }

    private func breakdown(_ score: CandidateScore, isImmediate: Bool) -> JSON {
        var parts = score.weighted.filter { !isImmediate || $0.key == "message_priority" }
        parts.append((key: "penalties", value: isImmediate ? 0 : score.penalties))
        parts.sort { $0.key < $1.key }
        return .object(JSONObject(parts.map { (key: $0.key, value: decimal($0.value)) }))
    }

    private func flags(_ evaluation: SendTimeEvaluation) -> [String] {
        var flags: [String] = []
        if isWorkdayStart(evaluation) { flags.append("RECIPIENT_WORKDAY_START") }
        if evaluation.score.senderOverlap > 0 { flags.append("SENDER_RECIPIENT_OVERLAP") }
        if evaluation.score.preferredWindow > 0 { flags.append("PREFERRED_RECIPIENT_WINDOW") }
        return flags
    }

    private func isWorkdayStart(_ evaluation: SendTimeEvaluation) -> Bool {
        zip(request.recipients, evaluation.recipients).contains { $0.workingHours.minutesSinceStart($1) ?? .max < 60 }
    }

    // MARK: The search as a whole

    private func summary(_ found: SendTimeSearch.Found) -> JSON {
        [
            "window_start": .string(search.windowStart.wholeSeconds.rfc3339()),
            "window_end": .string(search.windowEnd.wholeSeconds.rfc3339()),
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

    private static let noSuggestion: JSON = [
        "code": "NO_VALID_CANDIDATES", "message": "No candidate satisfied all hard constraints.",
        "recommendations": [
            "Extend latest_send_at or search_horizon_days.",
            "Allow delivery outside working hours (working_hours_only=false).", "Use the best_effort group strategy.",
        ],
    ]

    /// Sending now is recommended if it breaks no constraint and scores at least 0.7, and always for an urgent message.
    private func sendNow(_ evaluation: SendTimeEvaluation) -> JSON {
        let isAllowed = evaluation.rejections.isEmpty
        let hundredths = isAllowed ? evaluation.score.hundredths : 0
        let isRecommended = isUrgent || hundredths >= 70
        let reason =
            switch (isAllowed, isRecommended) {
            case (true, true): "The current time is suitable for all gating recipients."
            case (true, false): "The current time is acceptable but not ideal."
            case (false, true): "Urgent message: immediate delivery is recommended despite suboptimal timing."
            case (false, false): "The current time violates a hard constraint for at least one recipient."
            }
        return [
            "recommended": .bool(isRecommended), "score": decimal(Double(hundredths) / 100),
            "reason": .string(reason), "recipient_local_times": recipientTimes(evaluation),
        ]
    }

    /// Warns if holidays are to be avoided but none are listed, and of each person without working hours.
    private func warnings() -> [JSON] {
        var warnings: [JSON] = []
        if request.constraints.avoidsHolidays, request.holidays.isEmpty {
            warnings.append([
                "code": "HOLIDAY_POLICY_UNAVAILABLE",
                "message":
                    "avoid_holidays was requested, but no holiday dates were supplied; holiday filtering was skipped",
            ])
        }
        for party in [request.sender].compactMap(\.self) + request.recipients where party.hasDefaultHours {
            var warning: JSONObject = ["code": "RECIPIENT_WORKING_HOURS_DEFAULTED"]
            if let id = party.givenID { warning.append("participant_id", .string(id)) }
            warning.append("message", "Default working hours of 09:00-17:00 (Mon-Fri) were used.")
            warnings.append(.object(warning))
        }
        return warnings
    }
}

/// Rounds to two decimal places.
private func decimal(_ value: Double) -> JSON { .double((value * 100).rounded() / 100) }
