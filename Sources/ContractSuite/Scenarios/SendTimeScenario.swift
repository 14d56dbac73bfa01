import CivilTime
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the suggestions of times at which to send a message. Read in source: server-behaviour 10.5.
enum SendTimeScenario {
    static let scenario = Scenario("send-times", "good times to send a message") { test async throws(Stop) in
        var request = SendTimeRequest(
            recipients: [SendTimeParty(timezone: "Europe/Berlin", id: "ann")],
            sender: SendTimeParty(timezone: "America/New_York", id: "bob"))
        request.options.referenceTime = "2026-03-02T09:00:00Z"
        try await test.check("three future times are suggested, the best first", "suggestSendTimes") { [request] in
            let times = try await test.client.suggestSendTimes(request)
            try test.expectEqual(times.referenceTime, request.options.referenceTime, "reference_time")
            try test.expectEqual(times.suggestions.count, 3, "suggestions:")
            let scores = times.suggestions.map(\.score)
            try test.expectEqual(scores, scores.sorted(by: >), "scores in descending order:")
            try test.expectEqual(times.suggestions.map(\.rank), [1, 2, 3], "ranks")
            for suggestion in times.suggestions {
                let at = try test.require(suggestion.sendAt?.instant, "send_at")
                try test.expect(
                    at >= (request.options.referenceTime?.instant ?? at), "a time not before now", found: at)
                try test.expectEqual(suggestion.recipientLocalTimes.map(\.recipientID), ["ann"], "recipients")
            }
        }
        try await test.check("the same request gets the same suggestions", "suggestSendTimes") { [request] in
            let suggest = { try await test.client.suggestSendTimes(request).suggestions }
            let comparison = Comparison("/ai/suggestions/time", method: "POST", test)
            try await test.expectSame("suggestions", by: comparison, field: "suggestions", suggest, and: suggest)
        }
        try await SendTimeInputs.check(test)
        for (body, code) in [
            ([:], "MISSING_RECIPIENTS"), (["recipients": []], "MISSING_RECIPIENTS"),
            (["recipients": [["id": "a"]]], "MISSING_TIMEZONE"),
            (["recipients": [["id": "a", "timezone": "Mars/Olympus"]]], "INVALID_TIMEZONE"),
            (
                ["recipients": [["timezone": "UTC"]], "options": ["candidate_interval_minutes": 7]],
                "UNSUPPORTED_CANDIDATE_INTERVAL"
            ),
            (["recipients": [["timezone": "UTC"]], "options": ["suggestion_count": 11]], "INVALID_SUGGESTION_COUNT"),
            (["recipients": [["timezone": "UTC"]], "options": ["reference_time": "soon"]], "INVALID_REFERENCE_TIME"),
            (
                ["recipients": [["timezone": "UTC"]], "group_policy": ["minimum_recipient_coverage": 1.5]],
                "INVALID_RECIPIENT_COVERAGE"
            ),
            (["recipients": .array((0..<101).map { _ in ["timezone": "UTC"] })], "TOO_MANY_RECIPIENTS"),
        ] as [(JSON, String)] {
            try await test.check("the code \(code) is returned for \(body.text.prefix(60))", "suggestSendTimes") {
                let answer = try test.expect(try await test.raw("POST", "/ai/suggestions/time", body), status: 400)
                if answer.isDocumentedError { return }
                try test.expectEqual(answer.data["code"]?.stringValue, code, "code")
            }
        }
        try await test.check("recipients that are no list are refused", "suggestSendTimes") {
            try test.expect(try await test.raw("POST", "/ai/suggestions/time", ["recipients": "ann"]), status: 422)
        }
    }
}
