/// An API key of an account. The server returns its secret only in the response that creates it.
public struct Credential: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    /// The value to send in the header `X-API-Key`.
    public var apiKey: String
    public var scopes: [Scope]
    /// An archived credential no longer authenticates.
    public var archived: Bool
    /// The value to send in the header `X-Secret-Key`. It is set only in the response that creates the credential.
    public var plaintextSecret: String?
    /// The same secret, under the name that API level 1.0 uses.
    public var apiSecret: String?
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?
    /// The server rejects the credential from this time on. If this is nil, the credential never expires.
    public var expiresAt: Timestamp?
    public var createdBy: String?
    public var modifiedBy: String?
    public var deletedBy: String?
    public var archivedBy: String?

    /// The secret, from whichever field the server used. It is nil except in the response that creates the credential.
    public var secret: String? { plaintextSecret ?? apiSecret }

    public init(
        id: Int64 = 0, accountID: Int64 = 0, apiKey: String = "", scopes: [Scope] = [], archived: Bool = false,
        plaintextSecret: String? = nil, apiSecret: String? = nil, dateCreated: Timestamp? = nil,
        dateModified: Timestamp? = nil, expiresAt: Timestamp? = nil, createdBy: String? = nil,
        modifiedBy: String? = nil, deletedBy: String? = nil, archivedBy: String? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.apiKey = apiKey
        self.scopes = scopes
        self.archived = archived
        self.plaintextSecret = plaintextSecret
        self.apiSecret = apiSecret
        self.dateCreated = dateCreated
        self.dateModified = dateModified
        self.expiresAt = expiresAt
        self.createdBy = createdBy
        self.modifiedBy = modifiedBy
        self.deletedBy = deletedBy
        self.archivedBy = archivedBy
    }

    private enum CodingKeys: String, CodingKey {
        case id, apiKey, scopes, archived, plaintextSecret, apiSecret, dateCreated, dateModified, expiresAt, createdBy,
            modifiedBy, deletedBy, archivedBy
        case accountID = "accountId"
    }
}

/// A credential to create.
public struct CredentialCreate: Codable, Hashable, Sendable {
    /// The server records this name as the credential's creator.
    public var createdBy: String
    /// API level 1.2 requires at least one scope. At API level 1.0, a credential that is created without scopes gets
    /// `read`, `write` and `execute`.
    public var scopes: [Scope]?
    /// The credential's lifetime. The server clamps it to between 300 and 7,776,000 seconds (90 days, the default).
    public var expiresInSeconds: Int64?
    /// If this is true, the mock creates the credential already archived.
    public var archived: Bool?

    public init(createdBy: String, scopes: [Scope]? = nil, expiresInSeconds: Int64? = nil, archived: Bool? = nil) {
        self.createdBy = createdBy
        self.scopes = scopes
        self.expiresInSeconds = expiresInSeconds
        self.archived = archived
    }
}

/// A change to a credential, which can only be archived or unarchived.
public struct CredentialUpdate: Codable, Hashable, Sendable {
    /// The server records this name as the author of the change.
    public var modifiedBy: String
    /// True archives the credential. False or nil unarchives it.
    public var archived: Bool?
    /// If this is set, it must be the current key, because a key never changes.
    public var apiKey: String?

    public init(modifiedBy: String, archived: Bool? = nil, apiKey: String? = nil) {
        self.modifiedBy = modifiedBy
        self.archived = archived
        self.apiKey = apiKey
    }
}

/// The body of a request that archives a credential.
public struct Archiving: Codable, Hashable, Sendable {
    /// The server records this name as the one who archived the credential.
    public var archivedBy: String

    public init(archivedBy: String) {
        self.archivedBy = archivedBy
    }
}

/// The body of a request that re-encrypts the stored secrets after the server was given a new key.
public struct SecretRotation: Codable, Hashable, Sendable {
    /// The server's previous key, as 16, 24 or 32 bytes in hexadecimal.
    public var oldSecretKey: String

    public init(oldSecretKey: String) {
        self.oldSecretKey = oldSecretKey
    }
}

/// The number of stored secrets of each kind that the server re-encrypted.
public struct RotationCounts: Codable, Hashable, Sendable {
    public var credentialsRotated: Int64
    public var executorsRotated: Int64
    public var aiSettingsRotated: Int64

    public init(credentialsRotated: Int64 = 0, executorsRotated: Int64 = 0, aiSettingsRotated: Int64 = 0) {
        self.credentialsRotated = credentialsRotated
        self.executorsRotated = executorsRotated
        self.aiSettingsRotated = aiSettingsRotated
    }
}

/// The number of credentials that `POST /credentials/rotate-secret` re-encrypted.
public struct RotatedCredentials: Codable, Hashable, Sendable {
    public var rotated: Int64

    public init(rotated: Int64 = 0) {
        self.rotated = rotated
    }
}
