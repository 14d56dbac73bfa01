import WireJSON

/// Finds the login that a test uses, which consists of the seed's first usable credential and the operator's login.
struct SeedLogin {
    let api: Scheduler0
    let db: Database

    /// Remembers the row just inserted as the first of its list, because a seed need not list its rows in order of ID.
    func noteFirstRow(of table: String) throws {
        guard table == "credentials" || table == "accounts" else { return }
        try api.engine.keep("first_of_\(table)", try db.count("SELECT COALESCE(MAX(id), 0) FROM \(table)"), db)
    }

    /// - Parameter key: Chooses the credential, if the world has one with this key.
    func json(key: String? = nil) throws -> JSON {
        func first(_ table: String) throws -> Int64 {
            let noted = try api.engine.number("first_of_\(table)", db)
            return noted > 0 ? noted : try db.count("SELECT MIN(id) FROM \(table)")
        }
        let credential = try db.first(
            """
            SELECT account_id, api_key, secret FROM credentials
            ORDER BY api_key = ? DESC, (archived = 0 AND date_deleted IS NULL AND COALESCE(expires_at > ?, 1)) DESC,
                id = ? DESC, id
            LIMIT 1
            """, [key ?? "", api.engine.clock.now, try first("credentials")]
        ) { (account: $0[0] as Int64, key: $0[1] as String, secret: $0[2] as String) }
        let account = try credential?.account ?? first("accounts")
        return [
            "accountId": account > 0 ? .int(account) : .null, "apiKey": credential.map { .string($0.key) } ?? .null,
            "apiSecret": credential.map { .string($0.secret) } ?? .null,
            "username": .string(api.options.operatorUsername), "password": .string(api.options.operatorPassword),
        ]
    }
}
