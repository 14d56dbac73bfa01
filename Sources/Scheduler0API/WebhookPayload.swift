/// The body of a webhook, as a handler decodes it.
///
/// ```swift
/// for run in try JSONDecoder().decode(WebhookPayload.self, from: body).runs { print(run.job.id) }
/// ```
///
/// Unknown fields are ignored. Decoding throws for a body that has no run, or a run that has no job.
public struct WebhookPayload: Codable, Hashable, Sendable {
    /// One run of a job.
    public struct Run: Codable, Hashable, Sendable {
        /// In a test invocation, the job's ID may be 0.
        public var job: Job
        /// When the job ran before, or nil at its first run. With the job's ID, it identifies a repeated webhook.
        public var lastExecutionDateTime: Timestamp?
        /// The result of the previous run: `success`, `failed`, or `scheduled` if there was none.
        public var lastExecutionStatus: String

        public init(job: Job, lastExecutionDateTime: Timestamp? = nil, lastExecutionStatus: String = "scheduled") {
            self.job = job
            self.lastExecutionDateTime = lastExecutionDateTime
            self.lastExecutionStatus = lastExecutionStatus
        }

        public init(from decoder: any Decoder) throws {
            let container = try decoder.container(keyedBy: CodingKeys.self)
            job = try container.decode(Job.self, forKey: .job)
            lastExecutionDateTime = try container.decodeIfPresent(Timestamp.self, forKey: .lastExecutionDateTime)
            lastExecutionStatus = try container.decode(String.self, forKey: .lastExecutionStatus)
            // The job of a test invocation needs no ID, but it always has a time zone.
            if job.id == 0, job.timezone.isEmpty {
                throw DecodingError.dataCorruptedError(
                    forKey: .job, in: container, debugDescription: "The job has no id.")
            }
        }
    }

    /// One element for each job. There can be several if the executor has `payloadAggregation`.
    public var runs: [Run]

    public init(runs: [Run]) { self.runs = runs }

    private enum AggregatedKey: CodingKey { case aggregated, jobs }

    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: AggregatedKey.self)
        let isAggregated = try container.decode(Bool.self, forKey: .aggregated)
        runs = try isAggregated ? container.decode([Run].self, forKey: .jobs) : [Run(from: decoder)]
        if runs.isEmpty {
            throw DecodingError.dataCorruptedError(
                forKey: .jobs, in: container, debugDescription: "The aggregated webhook has no jobs.")
        }
    }

    /// Writes what a server sends, which is aggregated only for several runs.
    public func encode(to encoder: any Encoder) throws {
        if runs.count == 1 { return try runs[0].encode(to: encoder) }
        var container = encoder.container(keyedBy: AggregatedKey.self)
        try container.encode(true, forKey: .aggregated)
        try container.encode(runs, forKey: .jobs)
    }
}
