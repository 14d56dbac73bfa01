import CivilTime
import WireJSON

extension Remote {
    /// A row of the delivery log.
    struct Webhook: ResponseValue {
        let json: JSON
        let id: Int64
        let at: Time
        let jobIDs: [JobID]
        let executorID: Int64?
        let attempt: Int64
        let url: String
        /// This is nil if the receiver did not respond.
        let status: Int64?
        let outcome: String
        /// Why it failed. This is empty after a success.
        let reason: String
        let fault: String?
        /// Whether a fault produced the outcome, so that nothing was sent.
        let isInjected: Bool
        let hint: String?
        let redirect: String?
        let isUndone: Bool
        let milliseconds: Double
        /// Only `GET deliveries/{id}` includes this.
        let response: WebhookResponse?

        init(from field: ResponseField) throws {
            json = field.json
            id = try field.required("id")
            at = try field.required("at")
            jobIDs = try field.required("jobIds")
            executorID = try field.optional("executorId")
            attempt = try field.required("attempt")
            url = try field.required("url")
            status = try field.optional("status")
            outcome = try field.required("outcome")
            reason = try field.optional("reason") ?? ""
            fault = try field.optional("fault")
            isInjected = try field.optional("injected") ?? false
            hint = try field.optional("hint")
            redirect = try field.optional("redirect")
            isUndone = try field.optional("undone") ?? false
            milliseconds = try field.required("milliseconds")
            response = try field.optional("answer")
        }

        var hasFailed: Bool { outcome != "success" }
        var duration: String { "\(JSON.double(milliseconds).text) ms" }
        var faultSuffix: String { fault.map { ", fault \($0)" } ?? "" }

        /// The reason, and what the receiver has said about it.
        var reasonWithResponse: String {
            reason + (response.flatMap { BodyExcerpt.reason(in: $0.body) }.map { ": \($0)" } ?? "")
        }

        /// Why the handler may not have done its work, even if the webhook has succeeded.
        var remark: String? { redirect }
    }

    struct WebhookResponse: ResponseValue {
        /// This is null if the body is empty, and a string if it is not JSON.
        let body: JSON

        init(from field: ResponseField) throws {
            body = try field.required("body")
        }
    }

    /// The response of `GET deliveries/pending`.
    struct OpenWebhooks: ResponseValue {
        let pending: [PendingWebhook]
        let held: [HeldOutcome]

        static let none = OpenWebhooks()

        private init() { (pending, held) = ([], []) }

        init(from field: ResponseField) throws {
            pending = try field.required("pending")
            held = try field.optional("held") ?? []
        }

    }

    /// A failed run whose webhook has since been resent with success.
    struct ResentRun: ResponseValue {
        let jobID: JobID
        let at: Instant

        init(from field: ResponseField) throws {
            jobID = try field.required("jobId")
            at = try field.required("at", as: Time.self).instant
        }
    }

    /// A webhook that its receiver is still handling.
    struct PendingWebhook: ResponseValue {
        let json: JSON
        let at: Time
        let jobIDs: [JobID]
        let url: String
        let milliseconds: Int64

        init(from field: ResponseField) throws {
            json = field.json
            at = try field.required("at")
            jobIDs = try field.required("jobIds")
            url = try field.required("url")
            milliseconds = try field.required("milliseconds")
        }

        var waitingTime: String { Terminal.duration(seconds: milliseconds / 1000) }
    }

    /// The outcome of a webhook, which the server holds until the other webhooks of that instant have ended.
    struct HeldOutcome: ResponseValue {
        let json: JSON
        let jobID: JobID
        let run: Run

        init(from field: ResponseField) throws {
            json = field.json
            jobID = try field.required("jobId")
            run = try field.required("run")
        }
    }

    /// The response of `GET forwarding`.
    struct Forwarding: ResponseValue {
        let json: JSON
        let to: String?
        let executors: [ForwardedExecutor]

        init(from field: ResponseField) throws {
            json = field.json
            to = try field.optional("to")
            executors = try field.required("executors")
        }
    }

    struct ForwardedExecutor: ResponseValue {
        let id: Int64
        let url: String

        init(from field: ResponseField) throws {
            id = try field.required("id")
            url = try field.required("url")
        }
    }
}

extension [Remote.JobID] {
    /// What a webhook with these jobs is for: `job 1,2`, or `test` for a test invocation.
    var webhookSubject: String { isEmpty ? "test" : "job \(map(\.json.text).joined(separator: ","))" }
}
