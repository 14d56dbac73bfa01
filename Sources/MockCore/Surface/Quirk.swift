import Cron

/// One point in which the real server does otherwise than its documents say. `Quirk+Facts` has what each is about.
///
/// Rules ask for a quirk, never for the profile, so that each can be switched, read and tested alone.
public enum Quirk: Int, CaseIterable, Sendable {
    // Time: when jobs run, how often, and what that costs
    case cronSecondsFirst
    case firstRunAtOnce
    case firstRunAtStartDate
    case zuluDatesAreLocal
    case plannedRunStays
    case idleJobsStayIdle
    case retriesOfRetries
    case attemptsArePaid
    case executionsNeverRenewed
    case noLeases
    case lastExecutionUnset

    // Jobs
    case executorRequired
    case jobCreatorRequired
    case pastDatesRefused
    case datesNeedOffset
    case retryMaxThree
    case specImmutable
    case updateNeedsProject
    case deletedJobsReadable
    case deletedJobsComeBack
    case deletedOwnersAccepted
    case systemAccountUnchecked
    case taskEventsFirst

    // Executors
    case unknownExecutorIsZero
    case unknownExecutorDeleteIsBadRequest
    case deletedExecutorsWork
    case executorUpdateNeedsType
    case executorUpdateClears
    case executorUpdateAnswersFirst
    case anyExecutorType
    case pullListsInactiveJobs
    case anyReportState

    // Credentials, projects and accounts
    case archivedAuthenticates
    case accountHeaderEverywhere
    case missingAccountIsServerError
    case scopesRequired
    case plaintextSecretOnly
    case unknownCredentialIsBadRequest
    case bodyIdWins
    case projectSyntaxIsBadRequest
    case nullBreaksOff

    // Lists and logs
    case orderByModifiedByFails
    case executorListErrorsAreServerErrors
    case emptyListUnchecked
    case emptyExecutorListIsShort
    case emptyPageIsNull
    case fiftyExecutionsAPage
    case orderDirectionIgnored
    case hourlyAnalytics
    case monthsOfThirtyDays
    case cleanupRetiresJobs
    case negativeLimitBreaksOff

    // Prompts and AI settings
    case promptLimitsAreServerErrors
    case promptLimitsInBytes
    case promptSizesLast
    case blankPromptsPass
    case promptsCostNoToken
    case platformModelsCost
    case failedSchedulesCount
    case snakeCaseSettingsOnly
    case settingsWithoutModel

    // The cluster
    case clusterFaultsAreServerErrors
    case unknownNodesRemoved
    case followersAnswerTwice

    // The form of answers
    case errorObjects
    case doubleBody
    case zeroDates
    case noAllowHeader

    // Flask-APScheduler
    case patchNeedsTrigger
    case schedulerNeverRecovers

    static let all = Set(allCases)

    /// As options, headers and lists write it: `cron-seconds-first`.
    public var name: String { Self.names[rawValue] }

    private static let names = allCases.map { quirk in
        "\(quirk)".reduce(into: "") { $0 += $1.isUppercase ? "-\($1.lowercased())" : "\($1)" }
    }

    public init?(name: String) {
        guard let quirk = Self.allCases.first(where: { $0.name == name }) else { return nil }
        self = quirk
    }
}

extension Set<Quirk> {
    /// How cron specs of jobs are read.
    var cronDialect: CronSpec.Dialect { contains(.cronSecondsFirst) ? .secondsFirst : .documented }
}

extension WorldOptions {
    /// Those of the profile, with what was switched on and off one by one.
    var chosenQuirks: Set<Quirk> {
        quirks.reduce(into: profile == .server ? Set(Quirk.allCases) : []) { chosen, choice in
            guard let quirk = Quirk(name: choice.key) else { return }
            if choice.value { chosen.insert(quirk) } else { chosen.remove(quirk) }
        }
    }
}
