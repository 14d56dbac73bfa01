import CivilTime
public import MockCore

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

extension WorldHandle {
    /// Stops the clock at `date`.
    @_disfavoredOverload
    public func freeze(at date: Date) async throws(ControlError) {
        let seconds = date.timeIntervalSince1970
        guard let milliseconds = Int64(exactly: (seconds * 1000).rounded()) else {
            throw ControlError(
                status: 400, error: "\(seconds) seconds since 1970 is not a date",
                hint: "check how the date is computed")
        }
        try await freeze(at: Instant(milliseconds: milliseconds))
    }

    /// Runs everything that falls due within `duration`, and returns when all deliveries have settled.
    @_disfavoredOverload @discardableResult
    public func advance(by duration: Duration) async throws(ControlError) -> Advanced {
        try await advance(by: Span(duration))
    }
}
