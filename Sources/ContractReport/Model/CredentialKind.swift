/// The kind of credential in a request header, so that a report's `curl` command can ask for the same kind.
package enum CredentialKind: Sendable, Hashable {
    /// The key, secret or login that the user gave.
    case given
    /// A credential that is deliberately wrong.
    case invalid
    /// A credential that the suite created and has since deleted.
    ///
    /// - Parameter state: `active`, `archived` or `deleted`, at the time of the request.
    case temporary(scopes: [String], account: Int64, state: String)
}
