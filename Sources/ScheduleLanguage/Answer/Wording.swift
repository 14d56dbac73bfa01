internal import CivilTime

/// Fills in the job fields that come from the words around the schedule.
///
/// Documented: schedule-language 1 gives the kinds, says that the request's lists restrict the values, and sets the
/// defaults: delivery by email and the channel "primary".
struct Wording {
    let request: ScheduleRequest
    let reader: Reader
    let fragments: [Fragment]
    let utterance: Utterance

    /// A job with everything but its schedule.
    var job: JobConfiguration {
        JobConfiguration(
            kind: kind, purpose: purpose, subject: subject, nextRunAt: nil, recurrence: .none, event: event,
            delivery: delivery, cronExpression: nil, channel: channel, recipients: recipients, startDate: nil,
            endDate: nil, timezone: request.zone.identifier, metadata: request.explain ? explanation : [])
    }

    // MARK: Kind

    var kind: JobConfiguration.Kind {
        if utterance.verb == .reminder, !isFollowUp(at: utterance.verbIndex) { return .reminder }
        if isFollowUp(at: utterance.verbIndex) || isFollowUp(at: 0) { return .followUp }
        if reader.mentions("reminder reminders") { return .reminder }
        if reader.mentions(Self.digests) { return .digest }
        let isForSystems = utterance.verb == .job || reader.mentions("webhook webhooks endpoint hook")
        return isForSystems || (0..<reader.count).contains { isFollowUp(at: $0) } ? .followUp : .reminder
    }

    private func isFollowUp(at index: Int?) -> Bool {
        guard let index else { return false }
        return reader.after(index, "followup|follow up|check back|check in|circle back") != nil
            || reader.word(index) == "follow" && reader.word(index + 2) == "up"
    }

    private static let digests: StaticString = """
        digest digests report reports summary summaries newsletter newsletters recap recaps roundup overview \
        briefing rundown stats statistics metrics analytics kpis dashboard
        """

    // MARK: Delivery and channel

    var delivery: JobConfiguration.Delivery {
        for index in 0..<reader.count {
            let isMeans =
                reader.isWord(index - 1, "by via through over on in to as an a using")
                || index == utterance.verbIndex
            if isMeans, let found = Self.delivery(named: reader.word(index)) { return found }
        }
        if reader.tokens.contains(where: { $0.kind == .link }) || reader.mentions("webhook webhooks endpoint") {
            return .webhook
        }
        if reader.tokens.contains(where: { $0.kind == .channel }) || reader.mentions("slack") { return .slack }
        if reader.mentions("sms") { return .sms }
        if reader.tokens.contains(where: { $0.kind == .email }) || reader.mentions("email") { return .email }
        return (request.channels.count == 1 ? Self.delivery(named: request.channels[0]) : nil) ?? .email
    }

    private static func delivery(named name: String) -> JobConfiguration.Delivery? {
        switch name.lowercased() {
        case "email", "emails", "mail", "e-mail", "gmail", "outlook", "inbox": .email
        case "sms", "text", "texts", "txt", "phone", "texting": .sms
        case "slack": .slack
        case "webhook", "webhooks", "hook", "http", "endpoint", "api", "url": .webhook
        default: nil
        }
    }

    var channel: String {
        let written = reader.tokens.first { $0.kind == .channel }
        guard !request.channels.isEmpty else { return written?.text ?? "primary" }
        if let written, let found = request.channels.first(where: { Self.bare($0) == Self.bare(written.text) }) {
            return found
        }
        if let found = best(of: request.channels) { return found }
        return request.channels.first { Self.delivery(named: Self.bare($0)) == delivery } ?? request.channels[0]
    }

    private static func bare(_ name: String) -> String {
        (name.hasPrefix("#") ? String(name.dropFirst()) : name).lowercased()
    }

    // MARK: Recipients, purpose, event

    /// The recipients that the prompt names, or all those of the request if it names none.
    var recipients: [String] {
        let written = reader.tokens.filter { $0.kind == .email }.map(\.text)
        guard !request.recipients.isEmpty else { return written }
        let named = request.recipients.filter { recipient in
            written.contains(recipient.lowercased()) || isNamed(recipient)
        }
        return named.isEmpty ? request.recipients : named
    }

    /// Whether the prompt names a recipient. "Anna" or "anna" matches "anna@acme.com", and "the team" matches
    /// "the-team@acme.com".
    private func isNamed(_ recipient: String) -> Bool {
        let local = recipient.lowercased().split(separator: "@").first.map(String.init) ?? ""
        let parts = local.split(whereSeparator: { !$0.isLetter }).map(String.init).filter { $0.count > 1 }
        guard let first = parts.first else { return false }
        return (0..<reader.count).contains { index in
            reader.word(index) == first
                && (recipient.contains("@")
                    || parts.dropFirst().allSatisfy { part in reader.tokens.contains { $0.text == part } })
        }
    }

    var purpose: String? {
        best(of: request.purposes) ?? request.purposes.first ?? kind.rawValue.lowercased().replacing("_", with: "-")
    }

    var event: String? { best(of: request.events) ?? (request.events.count == 1 ? request.events[0] : nil) }

    /// Returns the name that shares the most word stems with the prompt. The first wins a tie.
    private func best(of names: [String]) -> String? {
        guard !names.isEmpty else { return nil }
        let stems = Set(reader.tokens.filter { $0.kind == .word }.map { Self.stem($0.text) })
        let scored = names.map { name in
            let words = name.lowercased().split { !$0.isLetter && !$0.isNumber }
            return (score: words.count { stems.contains(Self.stem(String($0))) }, name: name)
        }
        return scored.filter { $0.score > 0 }.max { $0.score < $1.score }?.name
    }

    /// A crude stemmer, which is enough to match "reporting" with "reports" and "payment" with "payments".
    private static func stem(_ word: String) -> String {
        for suffix in ["ings", "ing", "ers", "ies", "ed", "er", "es", "ly", "s"]
        where word.hasSuffix(suffix) && word.count - suffix.count >= 4 {
            return String(word.dropLast(suffix.count))
        }
        return word
    }
}
