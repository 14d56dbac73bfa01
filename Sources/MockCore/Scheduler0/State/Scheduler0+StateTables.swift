import CivilTime

/// The tables of the Scheduler0 API in a state document, each after those that its rows refer to.
extension StateTable {
    static let scheduler0 = [
        nodes, accounts, accountFeatures, aiSettings, aiCredits, creditLedger, credentials, projects, executors, leases,
        pulls, scripts, jobs, attempts, quotaStops, manualRuns, executions, tasks, promptRequests,
    ]

    private static let modified = column("dateModified", .instant, .null)
    private static let deleted = [column("deletedBy", .text, .null), column("dateDeleted", .instant, .null)]
    private static let account = id("accountId")
    private static let authors = [
        column("createdBy", .text, .text("seed")), column("modifiedBy", .text, .null),
    ]

    private static let accounts = StateTable(
        name: "accounts", table: "accounts",
        columns: [
            id(), column("name", .text), column("apiLevel", .text, .null),
            amount("executionCount", .number(Accounts.ordinaryExecutions)), amount("tokens"),
            created, modified, column("countModified", .instant, .now),
            column("nextResetDate", .instant, .computed { $0.addingMonth() }), column("aiPeriodStart", .instant, .now),
            amount("extraPrompt"), amount("extraClassify"),
        ], order: "id")

    private static let accountFeatures = StateTable(
        name: "accountFeatures", table: "account_features", columns: [account, column("featureId", .int(1...7))],
        order: "account_id, feature_id")

    private static let aiSettings = StateTable(
        name: "aiSettings", table: "ai_settings",
        columns: [
            account, column("provider", .text, .null), column("model", .text, .null),
            column("activeModels", .json, .emptyList), column("openaiApiKey", .text, .null),
            column("anthropicApiKey", .text, .null), column("bedrockAccessKeyId", .text, .null),
            column("bedrockSecretKey", .text, .null), column("openrouterApiKey", .text, .null),
            column("bedrockRegion", .text, .empty), created, modified,
        ], order: "account_id")

    private static let nodes = StateTable(
        name: "nodes", table: "nodes",
        columns: [amount("id", nil), column("nodeAddress", .text), column("clientAddress", .text)], order: "id")

    /// Amounts are in millionths of a dollar.
    private static let aiCredits = StateTable(
        name: "aiCredits", table: "ai_credits",
        columns: [
            account, amount("balance"), column("topsUp", .bool, .no), amount("threshold", .number(1_000_000)),
            amount("amount", .number(10_000_000)),
        ], order: "account_id")

    private static let creditLedger = StateTable(
        name: "creditLedger", table: "credit_ledger",
        columns: [
            id(), account, column("amount", .int(Int64.min...Int64.max)), column("kind", .text), amount("balanceAfter"),
            column("model", .text, .null), id("promptRequestId", .null), column("paymentIntentId", .text, .null),
            column("idempotencyKey", .text, .null), created,
        ], order: "id")

    private static let credentials = StateTable(
        name: "credentials", table: "credentials",
        columns: [
            id(), account, column("apiKey", .text), column("apiSecret", .text, at: "secret"),
            column("scopes", .scopes), column("archived", .bool, .no), column("expiresAt", .instant, .null),
            created, modified, column("archivedBy", .text, .null),
        ] + authors + deleted, order: "id")

    private static let projects = StateTable(
        name: "projects", table: "projects",
        columns: [
            id(), account, column("name", .text), column("description", .text, .text("From the seed")), created,
            modified,
        ] + authors + deleted, order: "id")

    private static let executors = StateTable(
        name: "executors", table: "executors",
        columns: [
            id(), account, column("name", .text), column("description", .text, .empty),
            column("tags", .texts, .emptyList), column("type", .text), column("cloudProvider", .text, .empty),
            column("region", .text, .empty), column("cloudResourceUrl", .text, .empty),
            column("cloudApiKey", .text, .null), column("cloudApiSecret", .text, .null),
            column("webhookUrl", .text, .empty), column("webhookMethod", .text, .text("POST")),
            column("webhookSecret", .text, .null), column("command", .text, .empty),
            column("workingDir", .text, .empty), column("payloadAggregation", .bool, .no), created, modified,
        ] + authors + deleted, order: "id")

    private static let leases = StateTable(
        name: "leases", table: "leases",
        columns: [
            id("executorId"), column("expiresAt", .instant), column("lastPullAt", .instant, .now),
            count("pulls", .one),
        ], order: "executor_id")

    private static let quotaStops = StateTable(
        name: "quotaStops", table: "quota_stops", columns: [id("jobId"), column("stoppedAt", .instant, .now)],
        order: "job_id")

    private static let manualRuns = StateTable(
        name: "manualRuns", table: "manual_runs",
        columns: [
            id("jobId"), column("afterRun", .instant, .null), column("runAt", .instant),
            column("state", .int(1...2), .null), column("sharesInstant", .bool, .no),
        ], order: "job_id, after_run")

    private static let pulls = StateTable(
        name: "pulls", table: "pulls",
        columns: [id(), id("executorId"), created, count("jobs", nil)], order: "id")

    private static let scripts = StateTable(
        name: "outcomes", table: "outcome_scripts",
        columns: [id("executorId"), column("script", .json), count("position")],
        order: "executor_id")

    static let jobs = StateTable(
        name: "jobs", table: "jobs",
        columns: [
            id(), account, id("projectId"), id("executorId", .null),
            column("spec", .text, .empty), column("data", .text, .empty), column("startDate", .instant, .null),
            column("endDate", .instant, .null), column("timezone", .text, .text("UTC")),
            column("timezoneOffset", .int(Int64.min...Int64.max), .zero),
            column("retryMax", .int(Int64.min...Int64.max), .zero),
            column("status", .text, .text("active")), created, modified,
            rare("startText", .text), rare("endText", .text), rare("batchId", .int(1...Int64.max)),
        ] + authors + deleted, order: "id")

    private static let attempts = StateTable(
        name: "attempts", table: "attempts",
        columns: jobs.columns + [
            column("webhookUrl", .text), column("webhookMethod", .text), column("webhookSecret", .text, .null),
            column("runTime", .instant), count("earlierAttempts"), count("lastCall"), id("sharedWith", .null),
        ], order: "id")

    private static let executions = StateTable(
        name: "executions", table: "executions",
        columns: [
            id(), account, column("jobId", .int(1...Int64.max)), amount("projectId"),
            column("state", .int(Int64.min...Int64.max)), amount("version", .one), amount("queueVersion", .one),
            column("lastExecution", .instant, .null), column("nextExecution", .instant, .null),
            column("previousRun", .instant, .null), column("uniqueId", .text, .null), created,
            rare("lastText", .text), rare("nextText", .text), rare("jobTimezone", .text), rare("jobStart", .text),
        ], order: "id")

    private static let tasks = StateTable(
        name: "asyncTasks", table: "tasks",
        columns: [
            id(), column("requestId", .text), account, column("service", .text),
            column("input", .text, .empty), column("output", .text, .empty), column("state", .int(0...3)), created,
            modified,
        ], order: "id")

    private static let promptRequests = StateTable(
        name: "promptRequests", table: "prompt_requests",
        columns: [
            id(), account, column("kind", .text, .text("prompt")), column("prompt", .text),
            column("provider", .text, .empty), column("model", .text, .empty), column("output", .text, .empty),
            count("inputTokens"), count("outputTokens"), column("status", .text),
            column("error", .text, .null), created,
        ], order: "id")
}
