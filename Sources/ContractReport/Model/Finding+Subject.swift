extension Finding.Expectation {
    /// What an expectation is about. Decisions use this; `expected` and `found` are for people.
    package enum Subject: Sendable, Hashable {
        /// The response has this status.
        case status(Int)
        /// A valid request succeeds.
        case success
        /// An error's message names its reason.
        case message
        /// The value of a field or header, or another value with a name.
        case value(String)
        /// The response has the requested row.
        case requestedRow(found: Int64)
        /// A caller reads and changes only the rows of its account.
        case ownRows
        /// The response does not show this secret.
        case secret(String)
        /// Another rule than the check's title states, which the check relies on.
        case otherRule
        case other
    }

    package init(expected: String, found: String, about subject: Subject) {
        self.init(expected: expected, found: found)
        self.subject = subject
    }
}
