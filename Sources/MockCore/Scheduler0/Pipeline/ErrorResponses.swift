import Scheduler0API
import Scheduler0MockSuggestions
import WireJSON

/// The status and message of each error response. The messages are the real server's where those are known.
/// Read in source: server-behaviour 2 to 12, each message at its endpoint.
extension Problem {
    // Routing and authentication (server-behaviour 2)
    static func methodNotAllowed(allowed: [String]) -> Problem {
        var problem = Problem(405, "method not allowed")
        problem.allowed = allowed
        return problem
    }
    /// The real server's handler aborts, and the connection closes without a response.
    /// Read in source: server-behaviour 2.8.
    static let noAnswer = Problem(500, "")
    static let unauthorized = Problem(
        401, "unauthorized request - cannot determine authentication type", advice: .credential)
    static let credentialExpired = Problem(401, "credential expired")
    static let credentialArchived = Problem(401, "credential is archived")
    static let actAsNeedsAccount = Problem(401, "account id is required to act as a credential")
    static let actAsAccountInvalid = Problem(401, "invalid account id")
    static let actAsUnknown = Problem(401, "credential not found for account")
    static func missingScope(_ scope: Scope) -> Problem {
        Problem(403, "credential missing required scope: \(scope.rawValue)")
    }
    static let accountHeaderRequired = Problem(400, "x-account-id header is required", advice: .accountHeader)
    static let accountMissing = Problem(500, "account ID not found in context", advice: .accountHeader)
    static let accountHeaderInvalid = Problem(400, "invalid x-account-id header", advice: .unknownAccount)
    static let accountMismatch = Problem(403, "account mismatch: cannot access another account")

    // Bodies and parameters (server-behaviour 4)
    /// `second` is the message of a second error, which the real server appends because its handler continues.
    static func bodyRequired(second: String?) -> Problem {
        var problem = Problem(400, "request body required")
        problem.second = second
        return problem
    }
    static func syntax(_ error: JSONError) -> Problem { Problem(422, error.message) }
    static func wrongType(found: String, goType: String, field: String) -> Problem {
        let place = field.isEmpty ? "value" : "struct field \(field)"
        return Problem(422, "json: cannot unmarshal \(found) into Go \(place) of type \(goType)")
    }
    static func invalidDate(field: String, found: String) -> Problem {
        Problem(422, "\(field) is not a date: \"\(found)\" (expected RFC 3339, for example 2026-01-31T09:00:00Z)")
    }
    static func dateWithoutOffset(_ text: String) -> Problem {
        let missing = text.utf8.count > 10 ? "Z07:00" : "T"
        return Problem(
            422, "parsing time \(quoted(text)) as \"2006-01-02T15:04:05Z07:00\": cannot parse \"\" as \"\(missing)\"")
    }
    static func nulCharacter(field: String) -> Problem { Problem(422, "\(field) may not contain the character U+0000") }
    static let invalidRequestBody = Problem(400, "invalid request body")
    static let invalidDeleteBody = Problem(400, "Invalid request body")
    static func fieldRequired(_ field: String) -> Problem { Problem(400, "\(field) is required") }
    static func notAnInteger(_ text: String, function: String) -> Problem {
        Problem(400, "strconv.\(function): parsing \(quoted(text)): invalid syntax")
    }
    static func projectIDNotAnInteger(_ text: String) -> Problem {
        notAnInteger(text, function: "Atoi").withRealServerBody([:])
    }
    static func accountIDNotAnInteger(_ text: String) -> Problem {
        notAnInteger(text, function: "ParseUint").withRealServerBody([
            "Func": "ParseUint", "Num": .string(text), "Err": [:],
        ])
    }
    static func queryMissing(_ name: String) -> Problem { Problem(400, "\(name) is not provided") }
    static func queryInvalid(_ what: String) -> Problem { Problem(400, "invalid \(what)") }

    // Lists (4.1)
    static let limitTooSmall = Problem(400, "limit should be greater than 0")
    static let offsetNegative = Problem(400, "offset should not be less than 0")
    static let offsetTooLargeForSQL = Problem(500, "datatype mismatch")
    static func limitTooLarge(plural: String) -> Problem {
        Problem(429, "too many \(plural). limit should be less than 100")
    }
    static let unknownOrderColumn = Problem(400, "invalid order by column")
    static let unknownOrderDirection = Problem(400, "invalid order by direction. Must be ASC or DESC")
    static func orderColumnMissing(_ column: String, plural: String) -> Problem {
        Problem(plural == "credentials" ? 404 : 500, "no such column: \(column)")
    }
    static func executorListFailed(_ message: String) -> Problem { Problem(500, message) }

    // Credentials (4.2)
    static let credentialUnknown = Problem(404, "message: credential not found, code: 404")
        .answered(400, under: .unknownCredentialIsBadRequest)
    static let credentialUpdateUnknown = Problem(404, "credential not found")
    static let credentialArchiveUnknown = Problem(404, "message: credential not found, code: 404")
    static let adminGrantRefused = Problem(403, "admin scope may only be granted by an operator or an admin credential")
    static let scopesMissing = Problem(400, "at least one scope is required")
    static func scopeInvalid(_ scope: String) -> Problem { Problem(400, "invalid scope: \(scope)") }
    static func scopeDuplicate(_ scope: String) -> Problem { Problem(400, "duplicate scope: \(scope)") }
    static let apiKeyImmutable = Problem(400, "api key cannot be updated")
    static let credentialIDRequired = Problem(400, "credential id is required")
    static let systemCredential = Problem(400, "message: system credentials cannot be archived, code: 400")

    // Projects (4.3)
    static func projectBodyInvalid(_ message: String) -> Problem { Problem(400, message) }
    static let projectUnknown = Problem(404, "message: project does not exist, code: 404")
    static let projectUpdateUnknown = Problem(404, "project does not exist")
    static func projectFieldRequired(_ field: String) -> Problem { Problem(400, "\(field) field is required").withType }
    static let projectDescriptionRequired = Problem(400, "description field is required")
    static func projectNameTaken(id: Int64) -> Problem {
        Problem(400, "another project exist with the same name, project with id \(id) has the same name").withType
    }
    static let systemProject = Problem(400, "message: system projects cannot be deleted, code: 400")

    // Jobs (4.4)
    static let jobCreatorsRequired = Problem(400, "createdBy is required for all jobs")
    static func jobCount(_ count: Int) -> Problem {
        Problem(400, "number of jobs should be between 1 and 100. Current number of jobs: \(count)")
    }
    static func jobSpecInvalid(_ spec: String) -> Problem {
        Problem(400, "job spec is not valid \(spec)", advice: .spec(spec))
    }
    static let jobNeedsSpecOrStart = Problem(
        400, "either spec or startDate is required. For one-time jobs, provide only startDate")
    static func jobTimezoneInvalid(_ zone: String) -> Problem {
        Problem(400, "job timezone is not valid, provided timezone is \(zone)")
    }
    static let jobExecutorRequired = Problem(400, "job executor is required")
    static func jobDataTooLarge(bytes: Int, limit: String) -> Problem {
        Problem(400, "job data exceeds maximum size of \(limit). Current size: \(bytes) bytes")
    }
    static let jobStartPast = Problem(400, "job start date is in the past")
    static let jobEndPast = Problem(400, "job end date is in the past")
    static let limitNotPositive = Problem(400, "limit must be positive")
    static let jobEndBeforeStart = Problem(400, "job end date is before start date")
    static func jobRetryMax(limit: Int64) -> Problem { Problem(400, "job retry max is greater than \(limit)") }
    static let jobRetryMaxNegative = Problem(400, "job retry max is less than 0")
    static let jobStatusInvalid = Problem(400, "job status must be 'active' or 'inactive'")
    static func jobProjectsUnknown(_ ids: [Int64]) -> Problem {
        Problem(400, "a project in the payload does not exist. project id \(list(ids))")
    }
    static func jobExecutorsUnknown(_ ids: [Int64]) -> Problem {
        Problem(400, "a executor in the payload does not exist. executor id \(list(ids))")
    }
    static let jobProjectForeign = Problem(400, "project does not belong to account")
    static let jobExecutorForeign = Problem(400, "executor does not belong to account")
    static let jobUnknown = Problem(404, "job cannot be found")
    static let jobUpdateProjectUnknown = Problem(404, "project does not exist")
    static let jobUpdateExecutorForeign = Problem(403, "executor does not belong to account")
    static let jobSpecImmutable = Problem(400, "cannot update cron spec")
    static let jobProjectUnknownInFilter = Problem(400, "message: project does not exist, code: 404")

    // Executors (4.5) and local executors (8)
    static func executorUnknown(_ id: Int64) -> Problem { Problem(404, "executor \(id) not found") }
    static let executorTypeInvalid = Problem(400, "invalid job executor type")
    static func executorFieldRequired(_ what: String) -> Problem { Problem(400, what) }
    static let executorDeleteUnknown = Problem(404, "executor not found")
        .answered(400, "account id is required", under: .unknownExecutorDeleteIsBadRequest)
    static let localExecutorNotInvocable = Problem(
        400, "local executors are pull-based and cannot be test-invoked; poll jobs via the local-executor API instead")
    static func invalidAge(_ text: String) -> Problem {
        Problem(400, "invalid age \(quoted(text)): time: invalid duration \(quoted(text))")
    }
    static let ageNotPositive = Problem(400, "age must be a positive duration")
    static let localExecutorUnknown = Problem(404, "local executor not found")
    static let notALocalExecutor = Problem(400, "executor is not a local executor")
    static func reportStateInvalid(_ state: Int64) -> Problem {
        Problem(400, "state must be 0, 1 or 2, but is \(state)")
    }

    // Tasks (5) and executions (7)
    static let taskUnknown = Problem(404, "message: task doesn't exist, code: 404")
    static let cleanupAccountInvalid = Problem(400, "invalid account ID")
    static let cleanupAccountMismatch = Problem(400, "account ID mismatch")
    static let retentionTooSmall = Problem(400, "retentionMonths must be greater than 0")

    // Accounts (9)
    static let accountUnknown = Problem(404, "account doesn't exist").withType
    static func accountCountUnknown(_ id: Int64) -> Problem {
        Problem(404, "account job executions count not found for account id: \(id)").withType
    }
    static let ownerMissing = Problem(500, "FOREIGN KEY constraint failed")
    /// The error of a write in an account that does not exist. Observed: observed 6 (R23).
    static func ownerMissing(in operation: String) -> Problem {
        switch operation {
        case "createProject": Problem(500, "message: \(ownerMissing.message), code: 500").withType
        case "updateAISettings": ownerMissing.withType
        default: ownerMissing
        }
    }
    static let settingsBodyRequired = Problem(422, "EOF")
    static let accountNameRequired = Problem(400, "account name is required").withType
    static let accountBodyRequired = Problem(400, "request body required").withRealServerBody([:])
    static func accountSyntax(_ error: JSONError) -> Problem {
        Problem(400, error.message).withRealServerBody(["Offset": .int(Int64(error.offset))])
    }
    static func accountWrongType(found: String, goType: String, field: String) -> Problem {
        Problem(400, wrongType(found: found, goType: goType, field: field).message)
            .withRealServerBody(["Value": .string(found), "Type": [:], "Offset": 0, "Struct": "", "Field": ""])
    }
    static func accountNulCharacter(field: String) -> Problem {
        Problem(400, "\(field) may not contain the character U+0000")
    }
    static let featureIDRequired = Problem(400, "feature id is required")
    static func featureUnknown(_ id: Int64) -> Problem { Problem(404, "feature not found with id: \(id)").withType }
    static let creditAccountInvalid = Problem(400, "invalid account id")
    static let amountNotPositive = Problem(400, "amount must be greater than zero")
    static let sumTooLarge = Problem(400, "the sum would be larger than \(Int64.max)")
    static func settingsInvalid(_ what: String) -> Problem { Problem(422, what).withType }

    // Prompts (10)
    static let promptRequired = Problem(400, "prompt is required")
    static let promptBlank = Problem(500, "prompt is required")
    static func promptTimezoneInvalid(_ zone: String) -> Problem {
        Problem(400, "invalid timezone \(quoted(zone)): unknown time zone \(zone)")
    }
    static let promptTooLong = Problem(400, "prompt must be less than 160 characters")
        .answered(500, under: .promptLimitsAreServerErrors)
    static func promptListTooLong(_ list: String) -> Problem {
        Problem(400, "\(list) must have 5 or fewer items").answered(500, under: .promptLimitsAreServerErrors)
    }
    static func promptItemTooLong(_ item: String) -> Problem {
        Problem(400, "\(item) must be less than 36 characters long").answered(500, under: .promptLimitsAreServerErrors)
    }
    static let promptQuotaUsed = Problem(429, "monthly AI prompt request limit reached")
    static let classifyQuotaUsed = Problem(429, "monthly AI classify request limit reached")
    static let creditsExhausted = Problem(
        402, "platform AI credits exhausted; top up your balance or switch to your own provider key")
    static func tokensExhausted(account: Int64) -> Problem {
        Problem(402, creditsExhausted.message, advice: .noTokens(account: account))
    }
    static let databaseLost = Problem(503, "the mock's database file was deleted, moved or replaced")
    static let classifierDown = Problem(503, "intent classifier is not configured")
    static func localeUnsupported(_ locale: String, feature: String) -> Problem {
        Problem(400, "unsupported locale \(quoted(locale)): \(feature) currently only supports English (en*)")
    }
    static func analysis(_ problem: AnalyzerProblem) -> Problem {
        var errorResponse = Problem(problem.stage == .decoding ? 422 : 400, problem.message)
        if case .unsupportedLocale = problem {
            errorResponse.object = ["code": "UNSUPPORTED_LOCALE", "message": .string(problem.message)]
        }
        return errorResponse
    }
    static func sendTime(_ problem: SendTimeProblem) -> Problem {
        var errorResponse = Problem(problem.status, problem.message)
        errorResponse.object = problem.data
        return errorResponse
    }
    static let noExecutors = Problem(409, "no executors exist for this account; create an executor before scheduling")
    static let noExecutorMatch = Problem(
        409, "could not match an executor to the prompt; pin an executorId or refine executor descriptions/tags")
    static let noSchedulableJobs = Problem(409, "the prompt did not produce any schedulable jobs")

    // Cluster (11, 12)
    static let backupPathRequired = Problem(400, "filePath is required")
    static func backupOutsideFolder(_ path: String) -> Problem {
        Problem(400, "backup file must lie in the backup folder: \(quoted(path))")
    }
    static let oldSecretKeyRequired = Problem(400, "oldSecretKey is required")
    static let oldSecretKeyInvalid = Problem(400, "oldSecretKey must be a hex-encoded AES key (16, 24 or 32 bytes)")
    static func nodeParameterRequired(_ name: String) -> Problem { Problem(400, "\(name) query parameter is required") }
    static func nodeIDInvalid(_ name: String, _ text: String) -> Problem {
        Problem(400, "invalid \(name): strconv.ParseUint: parsing \(quoted(text)): invalid syntax")
    }
    static func nodeUnknown(_ id: String) -> Problem {
        Problem(404, "node \(id) not found in cluster").answered(500, under: .clusterFaultsAreServerErrors)
    }
    static func transferTargetUnknown(_ id: Int64) -> Problem { Problem(500, "node \(id) not found in cluster") }
    static func nodeToRemoveUnknown(_ id: Int64) -> Problem { Problem(404, "node \(id) not found in cluster") }
    static func notSeedNode(own: String, seed: String) -> Problem {
        Problem(400, "node \(own) is not the seed node \(seed); cannot force rebuild")
            .answered(500, under: .clusterFaultsAreServerErrors)
    }

    private static func quoted(_ text: String) -> String { "\"\(text)\"" }

    /// Formats the IDs as Go prints a slice. Read in source: server-behaviour 4.4, row 6.
    private static func list(_ ids: [Int64]) -> String { "[\(ids.map(String.init).joined(separator: " "))]" }
}
