import Sockets
import UserInput

/// Asks a Scheduler0 server, this one or a real one, whether it is well.
///
/// It asks `/api/v1/healthcheck`, which needs no credentials and is there without the control API too.
public struct HealthProbe: Sendable {
    public let baseURL: String

    /// - Parameter baseURL: `http://127.0.0.1:7070`; nil is returned for what is no http or https URL.
    public init?(baseURL: String) {
        guard let url = try? BaseURL(baseURL) else { return nil }
        self.baseURL = url.root
    }

    /// What is wrong with the server; nil when it is well. Takes 5 s at most.
    public func problem() async -> String? { await ask(HTTPClient(), within: .seconds(5)) }

    /// What is still wrong with the server after asking it again and again for as long as `limit`; nil as soon as it is
    /// well.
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
        do throws(HTTPClient.Failure) {
            let answer = try await client.send(
                HTTPClient.Request("GET", "\(baseURL)/api/v1/healthcheck"), within: max(.milliseconds(1), limit))
            return answer.status == 200 ? nil : "it returned \(answer.status)"
        } catch {
            return "\(error)"
        }
    }
}
