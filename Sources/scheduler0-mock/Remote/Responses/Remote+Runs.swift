import WireJSON

extension Remote {
    /// A date that an application has sent during an advance, and the world's time then.
    struct OtherClock: ResponseValue {
        let date: Time
        let at: Time

        init(from field: ResponseField) throws {
            date = try field.required("date")
            at = try field.required("at")
        }
    }

    /// A run that has ended.
    struct Run: ResponseValue {
        let json: JSON
        let at: Time
        let state: String

        init(from field: ResponseField) throws {
            json = field.json
            at = try field.required("at")
            state = try field.required("state")
        }

        init(lastOf mark: TimelineMark) {
            json = ["at": .string(mark.until.text), "state": .string(mark.state)]
            at = mark.until
            state = mark.state
        }

        var hasFailed: Bool { state == "failed" }
        var outcome: String { state == "retried" ? "success after a retry" : state }
    }

    /// The response of `POST jobs/{id}/run`.
    struct ManualRun: ResponseValue {
        let fields: JSONObject
        let jobID: JobID
        let state: String
        let reason: String?
        let deliveries: [Int64]

        init(from field: ResponseField) throws {
            fields = try field.object()
            jobID = try field.required("jobId")
            state = try field.required("state")
            reason = try field.optional("reason")
            deliveries = try field.required("deliveries")
        }
    }

    /// The response of `POST clock/advance`.
    struct Advance: ResponseValue {
        let fields: JSONObject
        let to: Time
        let fired: Int64
        let succeeded: Int64
        let failed: Int64
        let stopped: [StoppedJob]
        let isCutShort: Bool

        init(from field: ResponseField) throws {
            fields = try field.object()
            to = try field.required("to")
            fired = try field.required("fired")
            succeeded = try field.required("succeeded")
            failed = try field.required("failed")
            stopped = try field.required("stopped")
            isCutShort = try field.optional("cutShort") ?? false
        }
    }

    struct StoppedJob: ResponseValue {
        let jobID: JobID
        let reason: String

        init(from field: ResponseField) throws {
            jobID = try field.required("jobId")
            reason = try field.optional("reason") ?? ""
        }
    }

    /// A row of `GET failures`: the runs of one job that failed or were skipped for one reason, without a webhook.
    struct Failure: ResponseValue {
        private let fields: JSONObject
        let jobID: JobID
        let state: String
        let reason: String
        let maskedReason: String
        let last: Time
        var count: Int64

        init(from field: ResponseField) throws {
            fields = try field.object()
            jobID = try field.required("jobId")
            state = try field.required("state")
            reason = try field.required("reason")
            maskedReason = try field.required("reason", as: UserText.self).masked
            last = try field.required("last")
            count = try field.required("count")
        }

        var json: JSON {
            var row = fields
            row["count"] = .int(count)
            return .object(row)
        }

        var countSuffix: String { count > 1 ? " (\(count) times)" : "" }
    }

    /// One job's part of `GET timeline`.
    struct TimelineLane: ResponseValue {
        let jobID: JobID
        let marks: [TimelineMark]

        init(from field: ResponseField) throws {
            jobID = try field.required("jobId")
            marks = try field.required("marks")
        }

        var pastMarks: [TimelineMark] { marks.filter { $0.state != "planned" } }
    }

    /// Neighbouring runs with the same state.
    struct TimelineMark: ResponseValue {
        let state: String
        let until: Time
        /// This is nil for planned runs that are too many to count.
        let runs: Int64?

        init(from field: ResponseField) throws {
            state = try field.required("state")
            until = try field.required("until")
            runs = try field.optional("runs")
        }
    }
}
