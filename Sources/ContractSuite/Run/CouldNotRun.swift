/// The run has no result, for example because the target is unreachable, is not Scheduler0 or rejects the credentials.
package struct CouldNotRun: Error, Hashable, Sendable, CustomStringConvertible {
    /// The reason, in one line.
    package let description: String

    package init(_ description: String) { self.description = description }
}
