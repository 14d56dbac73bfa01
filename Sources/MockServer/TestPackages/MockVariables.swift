/// What the command and the test packages have to agree on about environment variables.
package enum MockVariables {
    package static let prefix = "SCHEDULER0_MOCK_"
    package static let baseURL = "SCHEDULER0_BASE_URL"

    /// Whether Kubernetes set this variable, as it does for every Service whose name starts with `scheduler0-mock`.
    package static func isServiceLink(_ name: String, _ value: String) -> Bool {
        let isAddress = ["tcp://", "udp://", "sctp://"].contains { value.hasPrefix($0) }
        return name.hasSuffix("_PORT") && isAddress
            || name.contains(/_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)$/)
    }
}
