import MockCore
import Testing
import WireJSON

/// Documented: product decisions, `prompts`.
@Suite struct PromptScriptTests {
    private let test: TestWorld

    init() throws {
        test = try TestWorld()
        let script: JSON = [
            "answers": [
                ["prompt": "Envía un informe*", "jobs": [["cronExpression": "0 9 * * 1", "subject": "informe"]]],
                ["prompt": "* sometime *", "decision": "clarify", "message": "when?"],
            ]
        ]
        #expect(test.control("PUT", "prompts", script).json == script)
    }

    private func ask(_ prompt: String) -> HTTPResponse { test.call("POST", "/prompt", ["prompt": .string(prompt)]) }

    @Test func aMatchingPromptGetsTheScriptedResponse() {
        let job = ask("envía un informe cada lunes").data[0]
        #expect(job?["cronExpression"] == "0 9 * * 1")
        #expect(job?["subject"] == "informe")
        #expect(job?["timezone"] == "UTC")
        let refused = ask("call me sometime next week")
        #expect(refused.status == 422)
        #expect(refused.data["message"] == "prompt skipped (clarify): when?")
    }

    @Test func aScriptedSentenceBecomesAJobThatRecurs() {
        let body: JSON = ["prompt": "Envía un informe", "createdBy": "t", "executorId": 456, "projectId": 123]
        let made = test.call("POST", "/ai/schedule", body)
        #expect(made.status == 201, "\(made.text)")
        #expect(made.data["jobs"]?[0]?["spec"] == "0 9 * * 1")
    }

    @Test func unscriptedPromptsGoToTheGrammar() {
        #expect(ask("every Monday at 9am").data[0]?["cronExpression"] == "0 9 * * 1")
        #expect(test.control("DELETE", "prompts").status == 204)
        #expect(ask("envía un informe cada lunes").status == 422)
    }

    /// A test may script a model's malformed output, so the response is not validated against the OpenAPI document.
    @Test func aMalformedScriptedJobIsReturnedWithoutValidation() {
        _ = test.control("PUT", "prompts", ["answers": [["prompt": "*", "jobs": [["kind": "PARTY", "when": 7]]]]])
        #expect(ask("party").data[0]?["kind"] == "PARTY")
        #expect(ask("party").data[0]?["when"] == 7)
    }

    @Test func aScriptEntryNeedsEitherJobsOrADecision() {
        for answer in [["prompt": "*"], ["prompt": "*", "jobs": [], "decision": "reject"]] as [JSON] {
            let refused = test.control("PUT", "prompts", ["answers": [answer]])
            #expect(refused.json["error"] == "answers[0] needs either jobs or a decision")
        }
    }

    @Test func theScriptIsPartOfTheState() throws {
        let state = test.control("GET", "state")
        let other = try TestWorld()
        #expect(other.control("PUT", "state", state.json).status == 204)
        #expect(other.control("GET", "prompts").json["answers"]?.arrayValue?.count == 2)
    }
}
