#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension CronError: LocalizedError {
    public var errorDescription: String? { description }
}

extension CronQueryError: LocalizedError {
    public var errorDescription: String? { description }
}
