package import WireJSON

/// The setting that replaces the 1,000 runs that an account has each month.
package enum ExecutionQuota: Hashable, Sendable {
    case runs(Int64)
    case unlimited

    /// Returns nil unless the value is `"unlimited"` or a number from 0 to a billion.
    package init?(_ json: JSON) {
        if let runs = json.intValue, (0...1_000_000_000).contains(runs) {
            self = .runs(runs)
        } else if json == "unlimited" {
            self = .unlimited
        } else {
            return nil
        }
    }

    package var json: JSON { if case .runs(let runs) = self { .int(runs) } else { "unlimited" } }
}
