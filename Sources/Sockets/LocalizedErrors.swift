#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension StartError: LocalizedError {
    public var errorDescription: String? { description }
}

extension HTTPClient.Failure: LocalizedError {
    package var errorDescription: String? { description }
}

extension TrustRoots.Fault: LocalizedError {
    package var errorDescription: String? { description }
}
