/// Where a test has sent the webhooks of its world: `PUT /__admin/forwarding`. It is no part of the world's state.
struct Forwarding {
    /// The executor of the quickstart seed, which `path` and `secret` apply to.
    static let executorID: Int64 = 456

    /// Without a trailing slash.
    let base: String
    let path: String?
    let secret: String?
    /// Whether the receiver runs on the test's own thread, and so takes one webhook at a time.
    let isInProcess: Bool
}
