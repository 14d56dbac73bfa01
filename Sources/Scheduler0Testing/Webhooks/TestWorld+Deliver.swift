extension TestWorld {
    /// Sends the world's webhooks to `handler`, one at a time.
    ///
    /// The response is 200 if the handler returns, the status of a ``Rejection``, or 500 for any other error. The report
    /// of a failed test lists those errors. An aggregated webhook calls the handler once for each job. To call a
    /// router, use ``deliverRequests(path:secret:to:)`` instead.
    ///
    /// - Parameters:
    ///   - path: What the seed's executor 456 calls; by default `/`. Other executors keep their path and query.
    ///   - secret: The webhook secret of executor 456.
    public func deliver(
        path: String? = nil, secret: String? = nil, to handler: @escaping @Sendable (Webhook) async throws -> Void
    ) async throws {
        try await deliverRequests(path: path, secret: secret) { request in
            for webhook in try Webhook.all(in: request) { try await handler(webhook) }
            return 200
        }
    }

    /// Passes each webhook's HTTP request to `handler`, one at a time, and responds with the status that it returns.
    ///
    /// Use it with a framework's test client. An aggregated webhook is one request. If the handler throws, the response
    /// is the status of a ``Rejection``, or else 500.
    ///
    /// - Parameters:
    ///   - path: What the seed's executor 456 calls; by default `/`. Other executors keep their path and query.
    ///   - secret: The webhook secret of executor 456.
    public func deliverRequests(
        path: String? = nil, secret: String? = nil, to handler: @escaping @Sendable (WebhookRequest) async throws -> Int
    ) async throws {
        let url = try await receiver.listen(handler)
        do {
            try await forward(to: url, path: path ?? "/", secret: secret, inProcess: true)
        } catch let failure as Failure where failure.status == 409 && path == nil {
            // This world's seed has no executor 456.
            try await forward(to: url, path: nil, secret: secret, inProcess: true)
        }
    }

    /// Sends the world's webhooks to a running HTTP server. Executors keep their path and query, whatever their host.
    ///
    /// - Parameters:
    ///   - path: What the seed's executor 456 calls. Without it, that executor still calls its sink.
    ///   - secret: The webhook secret of executor 456.
    public func deliver(to baseURL: String, path: String? = nil, secret: String? = nil) async throws {
        try await forward(to: baseURL, path: path, secret: secret, inProcess: false)
    }

    private func forward(to url: String, path: String?, secret: String?, inProcess: Bool) async throws {
        let forwarding = JSON.fields([
            "to": .string(url), "path": path.map(JSON.string), "webhookSecret": secret.map(JSON.string),
            "inProcess": .bool(inProcess),
        ])
        try await call("PUT", "forwarding", forwarding)
    }
}
