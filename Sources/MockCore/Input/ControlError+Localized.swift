#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension ControlError: CustomStringConvertible, LocalizedError {
    public var description: String { hint.isEmpty ? error : "\(error); \(hint)" }

    public var errorDescription: String? { description }
}
