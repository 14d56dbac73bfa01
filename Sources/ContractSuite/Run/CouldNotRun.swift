/// The run has no result, for example because the target is unreachable, is not Scheduler0 or rejects the credentials.
public struct CouldNotRun: Error, Hashable, Sendable, CustomStringConvertible {
    /// The reason, in one line.
    public let description: String

    public init(_ description: String) { self.description = description }
}
