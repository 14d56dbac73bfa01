public import Scheduler0API

extension Scheduler0 {
    /// `GET /healthcheck`: Read the state of the node and its cluster. This needs no credentials.
    public func getHealth() async throws(Scheduler0Error) -> Health {
        try await receive(.get, "/healthcheck", account: nil, isOpen: true)
    }
}
