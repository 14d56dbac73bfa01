/// Arithmetic that cannot trap, for untrusted input.
extension Int64 {
    /// Returns the sum, clamped to the range of `Int64`.
    func addingSaturated(_ other: Int64) -> Int64 {
        let (sum, isOverflow) = addingReportingOverflow(other)
        guard isOverflow else { return sum }
        return other < 0 ? .min : .max
    }

    /// Returns the difference, clamped to the range of `Int64`.
    func subtractingSaturated(_ other: Int64) -> Int64 {
        let (difference, isOverflow) = subtractingReportingOverflow(other)
        guard isOverflow else { return difference }
        return other < 0 ? .max : .min
    }

    /// Returns the product, clamped to the range of `Int64`.
    func multipliedSaturated(by other: Int64) -> Int64 {
        let (product, isOverflow) = multipliedReportingOverflow(by: other)
        guard isOverflow else { return product }
        return (self < 0) == (other < 0) ? .max : .min
    }

    /// Divides and rounds towards negative infinity, so that times before and after 1970 round in the same direction.
    ///
    /// `divisor` must be positive.
    package func flooredQuotient(by divisor: Int64) -> Int64 {
        let quotient = self / divisor
        return self % divisor < 0 ? quotient - 1 : quotient
    }

    /// Returns the remainder of `flooredQuotient`, which is in `0..<divisor`.
    package func flooredRemainder(by divisor: Int64) -> Int64 {
        let remainder = self % divisor
        return remainder < 0 ? remainder + divisor : remainder
    }
}
