import MockCore

/// Who may use the control API.
public enum AdminAccess: Sendable {
    case everyone
    /// Requests must have the header `Authorization: Bearer <token>`.
    case token(String)
    case nobody

    /// Returns why the request's token is rejected, or nil if it is correct or none is needed.
    func problem(authorization: String?) -> AdminProblem? {
        guard case .token(let token) = self else { return nil }
        let scheme = "bearer "
        guard let authorization, authorization.lowercased().hasPrefix(scheme) else { return .noToken }
        let given = Array(authorization.utf8.dropFirst(scheme.utf8.count))
        return constantTimeEqual(given, Array(token.utf8)) ? nil : .wrongToken
    }
}
