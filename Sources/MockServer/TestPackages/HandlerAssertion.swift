import ContractReport
import MockCore

/// An assertion that has failed in a webhook handler. Only the package that runs the handler can see it.
enum HandlerAssertion {
    /// Handles `POST test/assertion`.
    static func respond(_ context: ServerCall) async -> HTTPResponse {
        guard let world = context.worlds.find(context.name) else {
            return AdminProblem.unknownWorld(context.name.text).response
        }
        if let finding = finding(context.call.body.text("text") ?? "", in: world) { world.reports.add(finding) }
        return ControlResponse.done
    }

    /// Returns nil after a fault and in a variant, because they can make a correct assertion fail.
    private static func finding(_ error: String, in world: ServedWorld) -> Finding? {
        guard !world.sweep.hasVariant, !world.reports.hasFaultyWebhook else { return nil }
        let text = SecretMask.masked(text: String(error.split(separator: "\n    at ").first ?? ""))
        let message = PlainText.short(text.split(whereSeparator: \.isWhitespace).joined(separator: " "), 300)
        return Hazard.handlerAssertion.finding(
            about: message, "an assertion failed in the webhook handler: \(message)",
            advice: "Correct the code or the assertion. To make a webhook fail on purpose, raise another error.")
    }
}
