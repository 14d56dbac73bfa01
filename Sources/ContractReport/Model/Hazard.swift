/// A mistake that a test does not notice, and that fails in production. Most are warnings, also in strict mode.
package enum Hazard: String, CaseIterable, Sendable {
    case clocksDiffer = "clocks-differ"
    /// Its findings have the kind `ignored`.
    case ignoredInput = "ignored-input"
    case oldPath = "old-path"
    case lostWrite = "lost-write"
    case missingHandler = "missing-handler"
    case rejectedJob = "rejected-job"
    /// The real rules refused only about a third of the new prompts that it marked, so no option makes it a failure.
    case riskyPrompt = "risky-prompt"
    /// Its findings have the kind `route`, because it is also a violation of the OpenAPI document.
    case unknownRoute = "unknown-route"
    /// A test has ended while a webhook was due for its handler. No option makes it a failure.
    case unsentWebhook = "unsent-webhook"
    case webhookFailed = "webhook-failed"

    /// - Parameter subject: Findings about the same subject are grouped.
    package func finding(about subject: String, _ message: String, advice: String) -> Finding {
        var finding = Finding(.hazard, cause: "\(rawValue) \(subject)", message: message, advice: advice)
        if [.clocksDiffer, .missingHandler, .webhookFailed].contains(self) { finding.standing = .grave }
        return finding
    }

    fileprivate static let causeOfInvitedFailure = "\(webhookFailed.rawValue) invited "

    /// A webhook that has failed under a sweep's variant. The sweep judges that, so no option makes it a failure.
    package static func invitedFailure(about subject: String, _ message: String) -> Finding {
        Finding(.hazard, cause: causeOfInvitedFailure + subject, message: message, advice: nil)
    }
}

extension Finding.Kind {
    /// The name by which `--accept-difference` accepts a finding of this kind, or nil if it cannot.
    package func name(ofCause cause: String) -> String? {
        switch self {
        case .difference: cause
        case .hazard: String(cause.prefix { $0 != " " })
        case .route: Hazard.unknownRoute.rawValue
        case .ignored: Hazard.ignoredInput.rawValue
        case .response, .request, .sweep: nil
        }
    }
}

extension Finding {
    /// The name of its difference or hazard, if it is about one.
    package var name: String? { kind.name(ofCause: summary?.cause ?? "") }

    package var isRiskyPrompt: Bool { name == Hazard.riskyPrompt.rawValue }

    /// Whether it is a hazard that production may not have.
    var isDoubtful: Bool {
        isRiskyPrompt || name == Hazard.unsentWebhook.rawValue
            || summary?.cause.hasPrefix(Hazard.causeOfInvitedFailure) == true
    }

    /// Whether it is a warning under every option.
    package var neverFails: Bool { uncheckedAPI != nil || isDoubtful }

    /// Its name and what happened, if it is about a difference or a hazard.
    package var namedMessage: String? { name.flatMap { name in summary.map { "\(name): \($0.message)" } } }
}
