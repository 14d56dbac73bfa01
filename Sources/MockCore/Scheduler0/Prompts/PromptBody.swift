import CivilTime
import HTTPSyntax
import WireJSON

/// The body of a prompt. Read in source: server-behaviour 10.1, 10.3 (order and messages).
struct PromptBody {
    static let longestPrompt = 160

    let prompt: String
    let purposes: [String]
    let events: [String]
    let recipients: [String]
    let channels: [String]
    let timezone: String
    let zone: Zone
    let locale: String
    /// Only a request that creates jobs requires this field.
    let createdBy: String?

    /// With `createsJobs`, the prompt must not be blank and `createdBy` is required.
    init(_ fields: Fields, createsJobs: Bool = false) throws {
        prompt = try fields.string("prompt") ?? ""
        purposes = try fields.strings("purposes") ?? []
        events = try fields.strings("events") ?? []
        recipients = try fields.strings("recipients") ?? []
        channels = try fields.strings("channels") ?? []
        locale = try fields.string("locale") ?? ""
        createdBy = try fields.text("createdBy")
        let name = try fields.text("timezone")
        if prompt.isEmpty || createsJobs && prompt.trimmed.isEmpty { throw Problem.promptRequired }
        if createsJobs, createdBy == nil { throw Problem.fieldRequired("createdBy") }
        guard let zone = Zone(identifier: name ?? "UTC") else { throw Problem.promptTimezoneInvalid(name ?? "") }
        self.zone = zone
        timezone = name ?? "UTC"
    }

    /// The limits are a length of 160 for the prompt, 5 items for each list, and a length of 36 for each item.
    /// Documented: characters. Read in source: server-behaviour 10.1, row 7 (bytes, the prompt trimmed).
    func sizeProblem(inBytes: Bool) -> Problem? {
        func size(_ text: String) -> Int { inBytes ? text.utf8.count : text.unicodeScalars.count }
        if size(inBytes ? prompt.trimmed : prompt) > Self.longestPrompt { return .promptTooLong }
        let lists = [
            ("purposes", "purpose", purposes), ("events", "event", events), ("recipients", "recipient", recipients),
            ("channels", "channel", channels),
        ]
        for (plural, _, list) in lists where list.count > 5 { return .promptListTooLong(plural) }
        for (_, singular, list) in lists where list.contains(where: { size($0) > 36 }) {
            return .promptItemTooLong(singular)
        }
        return nil
    }

    /// The classifier supports only English. Read in source: schedule-language 1 (guardrail off otherwise).
    var isEnglish: Bool { locale.isEmpty || locale.lowercased().hasPrefix("en") }
}
