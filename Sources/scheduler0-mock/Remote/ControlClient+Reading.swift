import OpenAPIContract

/// The reads that several commands share.
extension ControlClient {
    func clock() throws -> Remote.Clock { try get("clock", as: Remote.Clock.self) }

    func jobList() throws -> Remote.JobList { try get("jobs?limit=\(Self.maximumRows)", as: Remote.JobList.self) }

    func job(_ id: String) throws -> Remote.Job { try get("jobs/\(PercentEncoding.segment(id))", as: Remote.Job.self) }

    func faults() throws -> Remote.FaultList { try get("faults", as: Remote.FaultList.self) }

    func webhook(_ id: Int64) throws -> Remote.Webhook { try get("deliveries/\(id)", as: Remote.Webhook.self) }

    func webhooks(matching query: String) throws -> [Remote.Webhook] {
        try call("GET", "deliveries?\(query)").required("deliveries")
    }

    /// The ID of the newest row of `requests` or `deliveries`; 0 when there is none.
    func newestID(in log: String) throws -> Int64 {
        try call("GET", "\(log)?limit=1").required(log, as: [Remote.LogRow].self).last?.id ?? 0
    }

    func openWebhooks() throws -> Remote.OpenWebhooks { try get("deliveries/pending", as: Remote.OpenWebhooks.self) }

    /// The runs that failed or were skipped without a webhook.
    func failures(matching query: String = "") throws -> [Remote.Failure] {
        try call("GET", "failures\(query)").required("failures")
    }

    func clockHistory() throws -> Remote.ClockHistory { try get("clock/history", as: Remote.ClockHistory.self) }

    /// The entries of the server's `--webhook-hosts`, if it has that option.
    func webhookHosts() throws -> [String]? { try call("GET", "webhook-hosts").optional("list") }

    func forwarding() throws -> Remote.Forwarding { try get("forwarding", as: Remote.Forwarding.self) }

    /// The URL to which an executor's webhooks are forwarded, if any.
    func forwardedURL(ofExecutor id: Int64?) throws -> String? {
        try id.flatMap { try get("forwarding?executor=\($0)", as: Remote.Forwarding.self).executors.first?.url }
    }
}
