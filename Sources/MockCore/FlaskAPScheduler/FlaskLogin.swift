#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// HTTP Basic authentication as `SCHEDULER_AUTH` configures it. Measured: flask-apscheduler 13.
enum FlaskLogin {
    /// Whether an `Authorization` header holds `login`, which has the form `user:password`.
    static func matches(_ header: String?, _ login: String) -> Bool {
        let parts = (header ?? "").split(whereSeparator: \.isWhitespace)
        return parts.count == 2 && parts[0].lowercased() == "basic"
            && parts[1] == Data(login.utf8).base64EncodedString()
    }
}
