import Scheduler0API
import Scheduler0Client

/// One call of each of the client's operations. Each succeeds in a world with the seed `full`.
enum EveryOperation {
    private static let credential: Int64 = 5_000_000_011, project: Int64 = 5_000_000_021
    private static let executor: Int64 = 5_000_000_031, worker: Int64 = 5_000_000_032
    private static let job: Int64 = 5_000_000_041, node: Int64 = 5_000_000_081
    private static let prompt = "Email the report to ada@example.com every day at 9am until 1 March"
    private static let promise = "I will send the report to Bob tomorrow at 3pm."

    static let calls: [@Sendable (Scheduler0) async throws -> Any] = [
        { try await $0.getHealth() },
        { try await $0.listCredentials() },
        { try await $0.createCredential(CredentialCreate(createdBy: "me", scopes: [.read, .write])) },
        { try await $0.getCredential(credential) },
        { try await $0.updateCredential(credential, CredentialUpdate(modifiedBy: "me")) },
        { try await $0.deleteCredential(credential, deletedBy: "abc") },
        { try await $0.archiveCredential(credential, archivedBy: "abc") },
        { try await $0.rotateCredentialSecret() },
        { try await $0.rotateSecret(oldSecretKey: String(repeating: "0", count: 64)) },
        { try await $0.listProjects() },
        { try await $0.createProject(ProjectCreate(name: "n", description: "d", createdBy: "me")) },
        { try await $0.getProject(project) },
        { try await $0.updateProject(project, ProjectUpdate(description: "d", modifiedBy: "me")) },
        { try await $0.deleteProject(project, deletedBy: "abc") },
        { try await $0.listExecutors() },
        { try await $0.createExecutor(ExecutorCreate(name: "n", type: .local, createdBy: "me", command: "true")) },
        { try await $0.getExecutor(executor) },
        {
            try await $0.updateExecutor(
                executor, ExecutorUpdate(modifiedBy: "me", name: "n", type: .local, command: "true"))
        },
        { try await $0.deleteExecutor(executor, deletedBy: "abc") },
        { try await $0.testInvokeExecutor(executor) },
        { try await $0.registerLocalExecutor(LocalExecutorCreate(name: "n", command: "true", createdBy: "me")) },
        { try await $0.pullLocalExecutorJobs(worker) },
        {
            try await $0.reportLocalExecutions(
                worker, [LocalExecutionReport(jobID: job, uniqueID: "u", state: .success)])
        },
        { try await $0.listJobs() },
        {
            try await $0.createJobs([
                JobCreate(projectID: project, timezone: "UTC", executorID: executor, spec: "@daily", createdBy: "me")
            ])
        },
        { try await $0.getJob(job) },
        { try await $0.updateJob(job, JobUpdate(modifiedBy: "me", projectID: project)) },
        { try await $0.deleteJob(job, deletedBy: "abc") },
        { try await $0.getAsyncTask("full") },
        { try await $0.listExecutions() },
        { try await $0.getExecutionAnalytics(startDate: "2025-12-31", startTime: "04:00") },
        { try await $0.getExecutionTotals() },
        { try await $0.cleanupOldExecutionLogs(LogCleanup(accountID: "123", retentionMonths: 1)) },
        { try await $0.createAccount(name: "abc") },
        { try await $0.getAccount(123) },
        { try await $0.updateAccount(123, name: "abc") },
        { try await $0.addFeatureToAccount(123, featureID: 1) },
        { try await $0.removeFeatureFromAccount(123, featureID: 1) },
        { try await $0.addAllFeaturesToAccount(123) },
        { try await $0.removeAllFeaturesFromAccount(123) },
        { try await $0.getExecutionCount(123) },
        { try await $0.increaseExecutionCount(123, by: 1) },
        { try await $0.getAccountTokens(123) },
        { try await $0.addAccountTokens(123, amount: 1) },
        { try await $0.getAIUsage(123) },
        { try await $0.listFeatures() },
        { try await $0.getAISettings() },
        { try await $0.updateAISettings(AISettingsUpdate(provider: "platform")) },
        { try await $0.getAccountAISettings() },
        { try await $0.updateAccountAISettings(AISettingsUpdate(provider: "platform")) },
        { try await $0.listAIModels() },
        { try await $0.createJobsFromPrompt(PromptRequest(prompt: prompt)) },
        { try await $0.createJobConfigurations(PromptRequest(prompt: prompt)) },
        { try await $0.classifyPrompt(ClassifyRequest(prompt: prompt)) },
        { try await $0.classifyPromptIntent(ClassifyRequest(prompt: prompt)) },
        { try await $0.scheduleFromPrompt(ScheduleRequest(prompt: prompt, createdBy: "me", executorID: executor)) },
        {
            try await $0.analyzeSuggestions(
                AnalysisRequest(messages: [
                    ConversationMessage(
                        speaker: Person(name: "Ann"), timestamp: "2026-01-01T00:00:00Z", message: promise)
                ]))
        },
        {
            try await $0.analyzeConversation(
                AnalysisRequest(messages: [
                    ConversationMessage(
                        speaker: Person(name: "Ann"), timestamp: "2026-01-01T00:00:00Z", message: promise)
                ]))
        },
        { try await $0.suggestSendTimes(SendTimeRequest(recipients: [SendTimeParty(timezone: "UTC")])) },
        { try await $0.listPromptRequests() },
        { try await $0.listAccountPromptRequests() },
        { try await $0.backupDatabase() },
        { try await $0.backupDatabaseToFile("abc") },
        { try await $0.restoreDatabase(from: "abc") },
        { try await $0.getBackupRestoreProgress() },
        { try await $0.listNodes() },
        { try await $0.addNode(2, nodeAddress: "abc", clientAddress: "abc") },
        { try await $0.removeNode(node) },
        { try await $0.promoteNode(node) },
        { try await $0.demoteNode(node) },
        { try await $0.transferLeadership() },
        { try await $0.forceRebuild(seedNodeID: 1) },
        { try await $0.addSelf() },
        { try await $0.removeSelf() },
        { try await $0.resetRaft() },
        { try await $0.dumpScheduleQueue() },
        { try await $0.dumpJobExecutionsCache() },
        { try await $0.dumpJobQueues() },
        { try await $0.dumpJobQueueVersions() },
    ]
}
