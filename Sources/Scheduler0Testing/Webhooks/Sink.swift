import OpenAPIContract

extension TestWorld {
    /// A built-in webhook receiver that keeps what it receives.
    public struct Sink: Sendable {
        /// The address for an executor.
        public let url: String
        let path: String
        let control: ControlClient

        /// What has arrived, oldest first.
        public func received() async throws -> [Received] { try await control.list("received", at: path) }

        /// Waits in real time until `count` requests have arrived, and returns all that have.
        ///
        /// Earlier requests count too. It does not move the clock, and throws if `limit` passes first.
        public func wait(for count: Int, within limit: Span = .seconds(5)) async throws -> [Received] {
            do {
                _ = try await control.send("GET", "\(path)?limit=1&atLeast=\(count)&within=\(limit.iso8601)")
            } catch let failure as Failure where failure.status == 408 {
                throw Failure("\(url) received \(try await received().count) of \(count) requests within \(limit)")
            }
            return try await received()
        }

        /// Sets the statuses of the next responses. The last one repeats. By default a sink responds with 200.
        public func respond(with statuses: Int...) async throws {
            _ = try await control.call("PUT", path, ["answers": .array(statuses.map { ["status": .number($0)] })])
        }
    }

    /// The sink of that name. The default seed's executor 456 calls `quickstart`.
    public func sink(_ name: String = "quickstart") -> Sink {
        let name = PercentEncoding.segment(name)
        return Sink(url: "\(baseURL)/__sink/\(name)", path: "sinks/\(name)", control: control)
    }
}
