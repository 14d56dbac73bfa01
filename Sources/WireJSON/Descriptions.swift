#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension JSONError: LocalizedError {
    public var errorDescription: String? { description }
}

extension JSON: CustomStringConvertible {
    /// The value as compact JSON.
    public var description: String { text }
}

extension JSONObject: CustomStringConvertible {
    /// The object as compact JSON.
    public var description: String { JSON.object(self).text }
}
