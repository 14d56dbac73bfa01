import Scheduler0API
import WireJSON

/// The `data` of a successful response.
protocol ResponseContent: Decodable {
    static var shape: ResponseShape { get }
}

// MARK: - Rows

extension Account: ResponseContent { static let shape = ResponseShape.row }
extension Credential: ResponseContent { static let shape = ResponseShape.row }
extension Executor: ResponseContent { static let shape = ResponseShape.row }
extension FeatureDescription: ResponseContent { static let shape = ResponseShape.row }
extension Job: ResponseContent { static let shape = ResponseShape.row }
extension LocalExecutorRegistration: ResponseContent { static let shape = ResponseShape.row }
extension Project: ResponseContent { static let shape = ResponseShape.row }
extension PromptLogEntry: ResponseContent { static let shape = ResponseShape.row }

extension AsyncTask: ResponseContent { static let shape = ResponseShape.identified(by: ["requestId", "state"]) }
extension Execution: ResponseContent { static let shape = ResponseShape.identified(by: ["id", "uniqueId"]) }
extension ExecutionCount: ResponseContent { static let shape = ResponseShape.identified(by: ["id", "executionCount"]) }
extension Node: ResponseContent { static let shape = ResponseShape.identified(by: ["nodeId", "nodeAddress"]) }
extension TaskTicket: ResponseContent { static let shape = ResponseShape.identified(by: ["requestId"]) }

/// An executor whose ID may be 0. The real server returns one for an unknown ID, and after most updates.
/// Read in source: server-behaviour 4.5.
struct PossiblyEmptyExecutor: ResponseContent {
    static let shape = ResponseShape.identified(by: ["id"])
    let executor: Executor

    init(from decoder: any Decoder) throws { executor = try Executor(from: decoder) }
}

// MARK: - Results that contain rows

extension Array: ResponseContent where Element: ResponseContent {
    static var shape: ResponseShape { Element.shape }
}

extension Page: ResponseContent where Item: ResponseContent {
    static var shape: ResponseShape {
        .fields(["total", "offset", "limit", Item.listName], parts: [Item.listName: Item.shape])
    }
}

extension ScheduleResult: ResponseContent {
    static let shape = ResponseShape.fields(
        ["project", "jobs"], parts: ["project": .row, "executor": .row, "jobs": .row])
}

// MARK: - Other results

extension Acknowledgement: ResponseContent { static let shape = ResponseShape.fields(["message"]) }
extension AISettings: ResponseContent {
    static let shape = ResponseShape.fields(["account_id", "provider", "model", "active_models"])
}
extension AIUsage: ResponseContent { static let shape = ResponseShape.fields(["prompt", "classify"]) }
extension Analysis: ResponseContent {
    static let shape = ResponseShape.fields(["suggestions", "obligations", "analyzed_at"])
}
extension BackupProgress: ResponseContent { static let shape = ResponseShape.fields(["operationType", "progress"]) }
extension ClassifyResult: ResponseContent { static let shape = ResponseShape.fields(["classification"]) }
extension ClusterStatus: ResponseContent { static let shape = ResponseShape.fields(["status"]) }
extension ExecutionAnalytics: ResponseContent { static let shape = ResponseShape.fields(["points", "startDate"]) }
extension ExecutionTotals: ResponseContent {
    static let shape = ResponseShape.fields(["scheduled", "success", "failed"])
}
extension FeatureChoice: ResponseContent { static let shape = ResponseShape.fields(["featureId"]) }
extension Health: ResponseContent {
    static let shape = ResponseShape.fields(["leaderAddress", "leaderId", "raftStats"])
}
extension NewExecutionCount: ResponseContent { static let shape = ResponseShape.fields(["newExecutionCount"]) }
extension NewTokenBalance: ResponseContent { static let shape = ResponseShape.fields(["newBalance"]) }
extension PromptAnswer: ResponseContent {
    static let shape = ResponseShape.fields(["providers", "classification", "jobs", "kind", "cronExpression"])
}
extension PromptResult: ResponseContent { static let shape = ResponseShape.fields(["providers", "classification"]) }
extension ReportReceipt: ResponseContent { static let shape = ResponseShape.fields(["committed"]) }
extension RotatedCredentials: ResponseContent { static let shape = ResponseShape.fields(["rotated"]) }
extension RotationCounts: ResponseContent {
    static let shape = ResponseShape.fields(["credentialsRotated", "executorsRotated", "aiSettingsRotated"])
}
extension SendTimes: ResponseContent { static let shape = ResponseShape.fields(["suggestions", "reference_time"]) }
extension TestInvocationResult: ResponseContent { static let shape = ResponseShape.fields(["executorId", "success"]) }
extension TokenBalance: ResponseContent { static let shape = ResponseShape.fields(["tokens"]) }

extension JSON: ResponseContent { static let shape = ResponseShape.unchecked }
extension ModelCatalogue: ResponseContent { static let shape = ResponseShape.unchecked }
extension String: ResponseContent { static let shape = ResponseShape.unchecked }
