import ContractReport
import MockCore

/// An assertion that has failed in a webhook handler. Only the package that runs the handler can see it.
enum HandlerAssertion {
    /// Handles `POST test/assertion`.
    static func respond(_ context: ServerCall) async -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        let body = context.call.body
        // A fault or a variant can make a correct assertion fail.
        if !world.sweep.hasVariant, !world.reports.isFaulty(run: body.text("run") ?? "") {
            world.reports.add(finding(body.text("text") ?? ""))
        }
        return ControlResponse.done
    }

    private static func finding(_ error: String) -> Finding {
        let text = SecretMask.masked(text: String(error.split(separator: "\n    at ").first ?? ""))
        let message = PlainText.short(text.split(whereSeparator: \.isWhitespace).joined(separator: " "), 300)
        return Hazard.handlerAssertion.finding(
            about: message, "an assertion failed in the webhook handler: \(message)",
            advice: "Correct the code or the assertion. To make a webhook fail on purpose, raise another error.")
    }
}
