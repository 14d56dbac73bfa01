/// The cluster's leader, and the Raft statistics of the node that responded.
public struct Health: Codable, Hashable, Sendable {
    /// The leader's `host:port`, or an empty string if the leader is unknown.
    public var leaderAddress: String
    public var leaderID: String
    public var raftStats: [String: String]

    public init(leaderAddress: String = "", leaderID: String = "", raftStats: [String: String] = [:]) {
        self.leaderAddress = leaderAddress
        self.leaderID = leaderID
        self.raftStats = raftStats
    }

    private enum CodingKeys: String, CodingKey {
        case leaderAddress, raftStats
        case leaderID = "leaderId"
    }
}

/// A member of the cluster.
public struct Node: Codable, Hashable, Sendable {
    public var nodeID: Int64
    public var nodeAddress: String
    public var clientAddress: String

    public init(nodeID: Int64 = 0, nodeAddress: String = "", clientAddress: String = "") {
        self.nodeID = nodeID
        self.nodeAddress = nodeAddress
        self.clientAddress = clientAddress
    }

    private enum CodingKeys: String, CodingKey {
        case nodeAddress, clientAddress
        case nodeID = "nodeId"
    }
}

/// The response to a request that changes the cluster. `status` says what the server did.
public struct ClusterStatus: Codable, Hashable, Sendable {
    public var status: String

    public init(status: String = "") {
        self.status = status
    }
}

/// The backup to restore from.
public struct RestoreRequest: Codable, Hashable, Sendable {
    /// The file must be a backup in the server's backup folder.
    public var filePath: String

    public init(filePath: String) {
        self.filePath = filePath
    }
}

/// The file to which a backup is written.
public struct BackupTarget: Codable, Hashable, Sendable {
    /// The name of a file in the server's backup folder.
    public var destinationPath: String

    public init(destinationPath: String) {
        self.destinationPath = destinationPath
    }

    private enum CodingKeys: String, CodingKey {
        case destinationPath = "destPath"
    }
}

/// The progress of the latest backup or restore.
public struct BackupProgress: Codable, Hashable, Sendable {
    /// This is `backup`, `restore` or an empty string.
    public var operationType: String
    public var status: String
    /// The progress as a percentage.
    public var progress: Int64
    public var message: String
    public var startTime: Timestamp?
    public var endTime: Timestamp?
    public var backupPath: String

    public init(
        operationType: String = "", status: String = "", progress: Int64 = 0, message: String = "",
        startTime: Timestamp? = nil, endTime: Timestamp? = nil, backupPath: String = ""
    ) {
        self.operationType = operationType
        self.status = status
        self.progress = progress
        self.message = message
        self.startTime = startTime
        self.endTime = endTime
        self.backupPath = backupPath
    }
}
