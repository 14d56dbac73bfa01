import Scheduler0MockUserInput
import Sockets

/// Checks the health of a Scheduler0 server, whether it is a mock or a real one.
///
/// It requests `/api/v1/healthcheck`, which needs neither credentials nor the control API.
public struct HealthProbe: Sendable {
    public let baseURL: String
    /// Whether to request a mock's OpenAPI document instead, which no fault affects and which needs no token either.
    package var ignoresFaults = false

    /// Returns nil unless `baseURL` is an http or https URL, such as `http://127.0.0.1:7070`.
    public init?(baseURL: String) {
        guard let url = try? BaseURL(baseURL) else { return nil }
        self.baseURL = url.root
    }

    /// Returns what is wrong with the server, or nil if it is healthy. The request times out after 5 seconds.
    public func problem() async -> String? { await ask(HTTPClient(), within: .seconds(5)) }

    /// Polls the server for up to `limit`. Returns nil as soon as it is healthy, and otherwise the last problem.
    public func problem(after limit: Duration) async -> String? {
        let client = HTTPClient()
        defer { client.close() }
        let clock = WallClock()
        var problem = await ask(client, within: min(limit, .seconds(5)))
        while problem != nil, clock.uptime < limit {
            do {
                try await Task.sleep(for: min(.milliseconds(50), limit - clock.uptime))
            } catch {
                break
            }
            problem = await ask(client, within: min(limit - clock.uptime, .seconds(5)))
        }
        return problem
    }

    private func ask(_ client: HTTPClient, within limit: Duration) async -> String? {
        let limit = max(.milliseconds(1), limit)
        var url = baseURL + (ignoresFaults ? "/openapi.json" : "/api/v1/healthcheck")
        if await client.isLocalMockWithTLS(url, within: limit) { url = HTTPClient.withoutTLS(url) }
        do throws(HTTPClient.Failure) {
            let answer = try await client.send(HTTPClient.Request(ignoresFaults ? "HEAD" : "GET", url), within: limit)
            return answer.status == 200 ? nil : "it returned \(answer.status)"
        } catch {
            return "\(error)"
        }
    }
}
