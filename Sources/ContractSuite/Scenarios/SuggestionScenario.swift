import CivilTime
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the suggestions that are derived from a conversation. Read in source: server-behaviour 10.4.
enum SuggestionScenario {
    static let scenario = Scenario("suggestions", "suggestions from a conversation") { test async throws(Stop) in
        let conversation = AnalysisRequest(
            messages: [
                ConversationMessage(
                    speaker: Person(id: "ann", displayName: "Ann", timezone: "UTC"),
                    timestamp: "2026-03-02T09:00:00Z", message: "I will send the report by tomorrow.", id: "m1"),
                ConversationMessage(
                    speaker: Person(id: "bob", displayName: "Bob", timezone: "UTC"),
                    timestamp: "2026-03-02T09:05:00Z", message: "Thanks!", id: "m2"),
            ], conversationID: "c-1")
        try await test.check("a promise in a conversation is suggested as a commitment", "analyzeSuggestions") {
            let analysis = try await test.client.analyzeSuggestions(conversation)
            try test.expectEqual(analysis.conversationID, "c-1", "conversation_id")
            let found = try test.require(analysis.suggestions.first, "a suggestion")
            try test.expectEqual(found.type, "COMMITMENT", "type")
            try test.expectEqual(found.actor?.id, "ann", "the actor")
            let due: Timestamp = "2026-03-03T17:00:00Z"
            try test.expectEqual(found.temporal?.dueAt?.instant, due.instant, "due_at")
            try test.expectEqual(analysis.obligations.first?.suggestionID, found.id, "the obligation's suggestion")
        }
        try await test.check("the old path returns the same suggestions", "analyzeConversation") {
            let (old, first) = (try await test.client.analyzeConversation(conversation), test.lastData)
            let (new, second) = (try await test.client.analyzeSuggestions(conversation), test.lastData)
            let changed = Comparison("/ai/suggestions/analyze", method: "POST", test).changedFields(
                from: first, to: second)
            if changed.contains("suggestions") { try test.expectEqual(old.suggestions, new.suggestions, "suggestions") }
            if changed.contains("obligations") { try test.expectEqual(old.obligations, new.obligations, "obligations") }
        }
        for (path, operation) in [
            ("/ai/suggestions/analyze", "analyzeSuggestions"), ("/suggestions/analyze", "analyzeConversation"),
        ] {
            try await test.check("\(path) without messages is refused", operation) {
                for body in [[:], ["messages": []]] as [JSON] {
                    try test.expect(try await test.raw("POST", path, body), status: 400, "message")
                }
            }
            try await test.check("\(path) in French is refused", operation) {
                let body: JSON = [
                    "messages": [["speaker": "Ann", "timestamp": "2026-03-02T09:00:00Z", "message": "Bonjour"]],
                    "options": ["locale": "fr"],
                ]
                let answer = try test.expect(try await test.raw("POST", path, body), status: 400, "fr")
                if answer.isDocumentedError { return }
                try test.expectEqual(answer.data["code"]?.stringValue, "UNSUPPORTED_LOCALE", "code")
            }
            try await test.check("\(path) with messages that are no list is refused", operation) {
                try test.expect(try await test.raw("POST", path, ["messages": "hello"]), status: 422)
            }
        }
    }
}
