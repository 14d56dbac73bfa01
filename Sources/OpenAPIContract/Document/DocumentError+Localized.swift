#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension DocumentError: LocalizedError {
    public var errorDescription: String? { description }
}
