extension Engine {
    /// Reads something that only a hint depends on. If that fails, it logs the error and returns nil.
    ///
    /// - Parameter subject: What is being read, for the log.
    package func readForHint<Value>(_ subject: String, _ read: (Database) throws -> Value?) -> Value? {
        do { return try store.access(read) } catch {
            failures.append("cannot read \(subject): \(error)")
            return nil
        }
    }
}
