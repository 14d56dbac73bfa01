/// Finds the words that matter to the real server's classifier. Documented: schedule-language 2.
///
/// It does not use the grammar's tokens, because they leave out quoted text, which the real classifier reads too.
package struct RiskyWords {
    /// As the main verb, these ask for information.
    static let informationVerbs = ["tell", "explain", "describe", "define", "summarize"]
    private static let requests = [["please"], ["can", "you"], ["could", "you"]]

    private let text: String
    private let words: [String]

    package init(_ prompt: String) {
        text = prompt.lowercased()
        words = text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
    }

    var isPolite: Bool { Self.requests.contains(where: has) }

    package var hasNegation: Bool {
        words.contains(where: ["stop", "cancel", "remove", "not", "never", "cannot"].contains)
            || ["n't", "n’t"].contains { text.firstRange(of: $0) != nil }
    }

    var asksForInformation: Bool {
        has(["let", "me", "know"]) || readsCalendar
            || Self.requests.contains { request in Self.informationVerbs.contains { has(request + [$0]) } }
    }

    /// "check my calendar", "show me the team's agenda"
    private var readsCalendar: Bool {
        words.indices.contains { index in
            ["check", "show", "list"].contains(words[index])
                && words[(index + 1)...].prefix(5).contains(where: ["calendar", "schedule", "agenda"].contains)
        }
    }

    private func has(_ phrase: [String]) -> Bool { words.firstRange(of: phrase) != nil }
}
