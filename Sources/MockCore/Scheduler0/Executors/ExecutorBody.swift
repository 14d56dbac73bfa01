import HTTPSyntax
import Scheduler0API
import WireJSON

/// The fields of an executor in a request. An absent string is empty, as in Go.
struct ExecutorBody {
    var name: String
    var description: String
    var tags: [String]
    var type: String
    var cloudProvider: String
    var region: String
    var cloudResourceURL: String
    let cloudAPIKey: String
    let cloudAPISecret: String
    var webhookURL: String
    var webhookMethod: String
    let webhookSecret: String
    var command: String
    let workingDirectory: String
    let aggregatesPayload: Bool

    init(_ fields: Fields) throws {
        func text(_ key: String) throws -> String { try fields.string(key) ?? "" }
        name = try text("name")
        description = try text("description")
        tags = try fields.strings("tags") ?? []
        type = try text("type")
        cloudProvider = try text("cloudProvider")
        region = try text("region")
        cloudResourceURL = try text("cloudResourceUrl")
        cloudAPIKey = try text("cloudApiKey")
        cloudAPISecret = try text("cloudApiSecret")
        webhookURL = try text("webhookUrl")
        webhookMethod = try text("webhookMethod")
        webhookSecret = try text("webhookSecret")
        command = try text("command")
        workingDirectory = try text("workingDir")
        aggregatesPayload = try fields.bool("payloadAggregation") ?? false
    }

    /// Trims the name and the URL of a new executor as the real server does. Observed: observed 9 (F5).
    mutating func trim(_ api: Scheduler0) throws {
        if !name.isEmpty, name.trimmed.isEmpty {
            try api.refuse(.newExecutorsAreTrimmed, .executorFieldRequired("executor name is required"), at: "/name")
        }
        for (field, member) in [("name", \ExecutorBody.name), ("webhookUrl", \.webhookURL)] {
            let text = self[keyPath: member]
            let message = "the real server removes the white space around \(field)"
            if text != text.trimmed, api.meets(.newExecutorsAreTrimmed, at: "/\(field)", message) {
                self[keyPath: member] = text.trimmed
            }
        }
    }

    /// Checks the fields that the executor's type requires, and returns the type.
    /// Read in source: server-behaviour 4.5, POST (order and messages).
    func checkedType(_ api: Scheduler0) throws -> ExecutorType {
        if name.isEmpty { throw Problem.executorFieldRequired("executor name is required") }
        let type = try knownType(api)
        if type == .local, command.isEmpty {
            throw Problem.executorFieldRequired("command is required for local executors")
        }
        try checkAddress(of: type)
        if type == .cloudFunction {
            try need(cloudAPIKey, "cloud API key")
            try need(cloudAPISecret, "cloud API secret")
        }
        if type == .webhookURL {
            if webhookURL.isEmpty { throw Problem.executorFieldRequired("webhook url is required") }
            if webhookMethod.isEmpty { throw Problem.executorFieldRequired("webhook method is required") }
        }
        return type
    }

    /// The type must be one of the three names. The real server accepts any string that contains one.
    func knownType(_ api: Scheduler0) throws -> ExecutorType {
        if let known = ExecutorType(rawValue: type) { return known }
        guard let meant = ExecutorType.allCases.first(where: { type.contains($0.rawValue) }),
            api.meets(
                .anyExecutorType, at: "/type", "the real server accepts the type \"\(type)\"")
        else { throw Problem.executorTypeInvalid }
        return meant
    }

    /// Requires the provider, region and URL of a cloud function.
    func checkAddress(of type: ExecutorType) throws {
        guard type == .cloudFunction else { return }
        try need(cloudProvider, "cloud provider")
        try need(region, "region")
        try need(cloudResourceURL, "cloud resource URL")
    }

    private func need(_ value: String, _ what: String) throws {
        if value.isEmpty { throw Problem.executorFieldRequired("\(what) is required for cloud function executors") }
    }
}
