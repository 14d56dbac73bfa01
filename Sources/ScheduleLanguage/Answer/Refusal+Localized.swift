#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension Refusal: LocalizedError {
    public var errorDescription: String? { explanation }
}
