import WireJSON

/// Handles `POST /account/rotate-secret` and the older `POST /credentials/rotate-secret`. The real server re-encrypts
/// every stored secret. The mock stores them unencrypted, so it only changes the server's key and counts the rows.
/// Clients' keys and secrets stay valid.
///
/// Documented: README, Managing Credentials. Read in source: server-behaviour 12.
enum SecretRotation {
    static let handlers: [String: Handler] = [
        "rotateSecret": rotate, "rotateCredentialSecret": rotateCredentials,
    ]

    /// The mock has no configuration from which to read a new key, so it generates the next key itself.
    private static func rotate(_ request: Request) throws -> HTTPResponse {
        guard let sent = request.body else { throw Problem.bodyRequired(second: nil) }
        guard let json = try? sent.get(), let fields = try? Fields(json, structName: "Rotate"),
            let old = try? fields.string("oldSecretKey") ?? ""
        else { throw Problem.invalidRequestBody }
        if old.isEmpty { throw Problem.oldSecretKeyRequired }
        guard old.utf8.allSatisfy(isHexDigit), [32, 48, 64].contains(old.utf8.count) else {
            throw Problem.oldSecretKeyInvalid
        }
        let number = try keyNumber(request)
        let isSealedAlready = old.lowercased() == request.api.identifiers.secretKey(number)
        if !isSealedAlready { try request.api.engine.keep("secret_key_number", number + 1, request.db) }
        func rows(_ count: (Request) throws -> Int64) throws -> JSON { .int(isSealedAlready ? 0 : try count(request)) }
        return .success([
            "credentialsRotated": try rows(credentials), "executorsRotated": try rows(executors),
            "aiSettingsRotated": try rows(settings),
        ])
    }

    private static func rotateCredentials(_ request: Request) throws -> HTTPResponse {
        try request.api.engine.keep("secret_key_number", try keyNumber(request) + 1, request.db)
        return .success(["rotated": .int(try credentials(request))])
    }

    private static func keyNumber(_ request: Request) throws -> Int64 {
        try request.api.engine.number("secret_key_number", request.db)
    }

    // MARK: Rows that have a secret

    private static func credentials(_ request: Request) throws -> Int64 {
        try request.db.count("SELECT COUNT(*) FROM credentials")
    }

    private static func executors(_ request: Request) throws -> Int64 {
        try request.db.count(
            """
            SELECT COUNT(*) FROM executors WHERE COALESCE(cloud_api_key, cloud_api_secret, webhook_secret) IS NOT NULL
            """)
    }

    private static func settings(_ request: Request) throws -> Int64 {
        try request.db.count(
            """
            SELECT COUNT(*) FROM ai_settings WHERE COALESCE(openai_api_key, anthropic_api_key, bedrock_access_key_id,
                bedrock_secret_key, openrouter_api_key) IS NOT NULL
            """)
    }

    private static func isHexDigit(_ byte: UInt8) -> Bool { Character(UnicodeScalar(byte)).isHexDigit }
}
