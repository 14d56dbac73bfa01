/// A group of jobs.
public struct Project: Codable, Hashable, Sendable {
    /// The server assigns IDs, starting at 1.
    public var id: Int64
    public var accountID: Int64
    /// The name is unique within the account, and cannot be changed.
    public var name: String
    public var description: String
    public var dateCreated: Timestamp?
    public var dateModified: Timestamp?
    public var createdBy: String?
    public var modifiedBy: String?
    public var deletedBy: String?

    public init(
        id: Int64 = 0, accountID: Int64 = 0, name: String = "", description: String = "", dateCreated: Timestamp? = nil,
        dateModified: Timestamp? = nil, createdBy: String? = nil, modifiedBy: String? = nil, deletedBy: String? = nil
    ) {
        self.id = id
        self.accountID = accountID
        self.name = name
        self.description = description
        self.dateCreated = dateCreated
        self.dateModified = dateModified
        self.createdBy = createdBy
        self.modifiedBy = modifiedBy
        self.deletedBy = deletedBy
    }

    private enum CodingKeys: String, CodingKey {
        case id, name, description, dateCreated, dateModified, createdBy, modifiedBy, deletedBy
        case accountID = "accountId"
    }
}

/// A project to create.
public struct ProjectCreate: Codable, Hashable, Sendable {
    /// The name must be unique within the account. The server ignores whitespace around it.
    public var name: String
    public var description: String
    /// The server records this name as the project's creator.
    public var createdBy: String

    public init(name: String, description: String, createdBy: String) {
        self.name = name
        self.description = description
        self.createdBy = createdBy
    }
}

/// A change to a project. Only the description can be changed.
public struct ProjectUpdate: Codable, Hashable, Sendable {
    public var description: String
    /// The server records this name as the author of the change.
    public var modifiedBy: String

    public init(description: String, modifiedBy: String) {
        self.description = description
        self.modifiedBy = modifiedBy
    }
}
