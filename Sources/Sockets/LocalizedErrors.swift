#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension StartError: LocalizedError {
    public var errorDescription: String? { description }
}

extension HTTPClient.Failure: LocalizedError {
    public var errorDescription: String? { description }
}

extension TrustRoots.Fault: LocalizedError {
    public var errorDescription: String? { description }
}
