/// What a header of a request carried, so that a `curl` line can ask for the same kind of credential.
package enum CredentialKind: Sendable, Hashable {
    /// The key, secret or login that the user gave.
    case given
    /// One that is wrong on purpose.
    case invalid
    /// Of a credential that the suite created and has deleted since.
    ///
    /// - Parameter state: `active`, `archived` or `deleted`, at the time of the request.
    case temporary(scopes: [String], account: Int64, state: String)
}
