import OpenAPIContract
import WireJSON

/// The quirks of the real server that violate the OpenAPI document, each recognisable from a single exchange.
///
/// The document allows the responses of all other quirks. Raw values are rows of server-behaviour 13.2.
enum ExchangeDeviation: Int, CaseIterable {
    case followersAnswerTwice = 33
    case doubleBody = 54
    case nullBreaksOff = 57
    case negativeLimitBreaksOff = 65
    case deletedJobsReadable = 69
    case negativeRetriesAccepted = 117
    case outcomesHaveNoIdentity = 124
    /// The mock does not imitate these two, so they are no quirks and follow the profile.
    case noDeprecatedPaths = 133
    case noHead = 134

    fileprivate var facts: (quirk: String, summary: String) {
        switch self {
        case .followersAnswerTwice: ("followers-answer-twice", "a follower's redirect contains two JSON documents")
        case .noDeprecatedPaths: ("no-deprecated-paths", "the server does not have a deprecated path")
        case .noHead: ("no-head", "the server does not allow HEAD")
        case .doubleBody: ("double-body", "an empty request body gets a response with two JSON documents")
        case .nullBreaksOff: ("null-breaks-off", "a request body of null closes the connection")
        case .negativeLimitBreaksOff: ("negative-limit-breaks-off", "a negative limit closes the connection")
        case .deletedJobsReadable: ("deleted-jobs-readable", "the job of a deleted project has the status deleted")
        case .negativeRetriesAccepted: ("negative-retries-accepted", "a job has a negative retryMax")
        case .outcomesHaveNoIdentity: ("outcomes-have-no-identity", "a run's outcome is logged without a uniqueId")
        }
    }

    /// Whether both the request and the failure are exactly those of this quirk.
    func explains(_ finding: Finding) -> Bool {
        guard let exchange = finding.exchange, let operation = finding.builtInOperationID ?? finding.operationID else {
            return false
        }
        let isBodyAtFault =
            !finding.violations.isEmpty && finding.violations.allSatisfy { $0.location == .responseBody }
        let isClosed = exchange.status == nil && exchange.responseBody == .connectionClosed
        switch self {
        case .followersAnswerTwice:
            return isBodyAtFault && exchange.status == 302 && exchange.method != "GET"
                && Self.isTwoEnvelopes(exchange.responseBody.bytes)
        case .noDeprecatedPaths: return exchange.isUnrouted && Self.deprecatedOperations.contains(operation)
        case .noHead: return exchange.isRejectedHead
        case .doubleBody:
            return isBodyAtFault && exchange.status == 400 && exchange.requestBody == .whole([])
                && Self.doubleBodyOperations.contains(operation) && Self.isTwoEnvelopes(exchange.responseBody.bytes)
        case .nullBreaksOff:
            return isClosed && ["createProject", "updateProject", "updateJob"].contains(operation)
                && (try? JSON.parse(exchange.requestBody.bytes))?.isNull == true
        case .negativeLimitBreaksOff:
            let limit = exchange.query.first { $0.name == "limit" }.flatMap { Int64($0.value) } ?? 0
            return isClosed && operation == "listExecutions" && limit < 0
        case .deletedJobsReadable:
            return finding.cause.id == Cause.statusOfJob
                && finding.violations.allSatisfy { $0.found == #"string "deleted""# }
        case .negativeRetriesAccepted: return finding.cause.id == "Job/minimum of retryMax"
        case .outcomesHaveNoIdentity: return finding.cause.id == Cause.emptyUniqueID
        }
    }

    /// Read in source: server-behaviour 0.3.
    private static let doubleBodyOperations: Set = [
        "updateJob", "createExecutor", "updateExecutor", "registerLocalExecutor", "reportLocalExecutions",
        "cleanupOldExecutionLogs", "backupDatabaseToFile", "restoreDatabase",
    ]

    private static let deprecatedOperations: Set = [
        "rotateCredentialSecret", "getAccountAISettings", "updateAccountAISettings", "createJobConfigurations",
        "classifyPromptIntent", "analyzeConversation",
        "listAccountPromptRequests", "backupDatabaseToFile", "getBackupRestoreProgress",
    ]

    private static func isTwoEnvelopes(_ bytes: [UInt8]) -> Bool {
        do throws(JSONError) {
            _ = try JSON.parse(bytes)
            return false
        } catch {
            // The parser stops at the first byte of the second document.
            let length = max(0, error.offset - 1)
            return isEnvelope(bytes.prefix(length)) && isEnvelope(bytes.dropFirst(length))
        }
    }

    private static func isEnvelope(_ bytes: ArraySlice<UInt8>) -> Bool {
        guard let object = (try? JSON.parse(Array(bytes)))?.objectValue else { return false }
        return object["success"]?.boolValue != nil && object.members.contains { $0.key == "data" }
    }
}

extension Cause {
    package static let statusOfJob = "Job/enum of status"
    package static let emptyUniqueID = "Execution/minLength of uniqueId"
}

extension KnownDeviation {
    /// The known deviations that need no scenario to be recognised, for the quirk names that `isEnabled` accepts.
    package static func ofExchanges(where isEnabled: (String) -> Bool) -> [KnownDeviation] {
        ExchangeDeviation.allCases.filter { isEnabled($0.facts.quirk) }.map {
            KnownDeviation(row: $0.rawValue, "\($0.facts.summary) (\($0.facts.quirk))", [])
        }
    }
}

extension RecordedExchange {
    /// Whether the response is the router's own 404 or 405.
    package var isUnrouted: Bool {
        let body = responseBody.bytes
        return status == 404 && body.starts(with: "404 page not found".utf8) || status == 405 && body.isEmpty
    }

    package var isRejectedHead: Bool { method == "HEAD" && status == 405 }
}

extension RecordedBody {
    /// The server closed the connection before the response was complete.
    package static let connectionClosed = RecordedBody.unread(reason: "broken off")
}
