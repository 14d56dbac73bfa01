import HTTPSyntax
package import MockEngine

// The contract suite provokes errors and differences on purpose, so the mock does not warn about its traffic.

extension HTTPRequest {
    package var isFromContractSuite: Bool { headers["User-Agent"]?.hasPrefix("scheduler0-mock/") == true }

    /// On a mock, the suite works in a temporary world. Its requests to the API name that world in this header.
    package static let suitesWorldHeader = "X-Mock-Contract-World"
}

extension Delivery {
    package var isForContractSuite: Bool { url.contains("/scheduler0-contract-suite") }
}
