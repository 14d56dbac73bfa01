import Cron

/// One way in which the real server departs from the API documentation. `Quirk+Facts.swift` describes each.
///
/// Code checks for a single quirk, never for the profile, so that each quirk can be switched, read and tested alone.
package enum Quirk: Int, CaseIterable, Sendable {
    // Scheduling, retries and quotas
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

    // The form of responses
    case errorObjects
    case doubleBody
    case zeroDates
    case noAllowHeader

    // Flask-APScheduler
    case patchNeedsTrigger
    case schedulerNeverRecovers

    // Cron and jobs, continued: new cases go last so that raw values stay the same
    case cronLibrarySyntax
    case repeatedHourRunsTwice
    case cronSearchFiveYears
    case endlessCronSearch
    case unusualClockChanges
    case strictJobDecoding
    case localJobsLogFirstRun

    // Reports and backups
    case reportedJobsStayActive
    case reportTimesNeedOffset
    case restoreKeepsClock
    case backupsBelongToSystem

    // Send times
    case strictTimeWindows

    // Responses, continued
    case datesKeepOffset
    case tiesByAscendingId
    case projectsLoseAuthors
    case updateSkipsZeroValues
    case updateStoresReadOnlyFields
    case zeroIsAValue
    case updateChecksAdminScope
    case testJobsAreBare
    case deletingTwiceSucceeds
    case tasksEchoJobs
    case negativeRetriesAccepted
    case modelNamesKeepSpaces
    case negativeOffsetsUnchecked
    case unknownAccountsUnchecked
    case unknownFeaturesRemoved
    case trailingTextIgnored
    case anyPathIsRestored
    case outcomesHaveNoIdentity

    // Runs, continued
    case finishedJobsCrashServer
    case runsAfterEndDate
    case attemptsKeepTheirRequest
    case finishedJobsAreRewritten
    case quotaCheckedAfterAttempt
    case featureThreeRequeuesJobs
    case testInvokeRetries
    case finishingSetsDateModified
    case reportsCrashServer
    case runningJobsAreRequeued
    // Executors and prompts, continued
    case newExecutorsAreTrimmed
    case platformIsBedrock
    case promptSearchIgnoresCase
    // Jobs, continued
    case newJobsAreUnlisted
    case updateReplacesJob
    // Lists, continued
    case zeroLimitRefused
    // Cron, continued
    case fiveFieldsRefused

    /// How the server's log and a failed test's report explain it when it is on.
    package var explanation: String { "\(name): \(facts.server)" }

    /// The name in options, headers and lists, such as `cron-seconds-first`.
    package var name: String { Self.names[rawValue] }

    private static let names = allCases.map { quirk in
        "\(quirk)".reduce(into: "") { $0 += $1.isUppercase ? "-\($1.lowercased())" : "\($1)" }
    }

    package init?(name: String) {
        guard let quirk = Self.allCases.first(where: { $0.name == name }) else { return nil }
        self = quirk
    }
}

extension Set<Quirk> {
    /// `subtracting` would hash every other quirk again.
    func without(_ quirk: Quirk) -> Self {
        var rest = self
        rest.remove(quirk)
        return rest
    }

    /// Parses the cron spec of a request as a server with these quirks does.
    func cronSpec(_ text: String) throws(CronError) -> CronSpec {
        var library: CronLibraryRules = []
        if contains(.cronLibrarySyntax) { library.insert(.syntax) }
        if contains(.repeatedHourRunsTwice) { library.insert(.repeatedTimes) }
        if contains(.cronSearchFiveYears) { library.insert(.fiveYearSearch) }
        let dialect: CronSpec.Dialect = contains(.cronSecondsFirst) ? .secondsFirst : .documented
        return try CronSpec(parsing: text, dialect: dialect, library: library)
    }

    /// Parses the spec of a stored job, which may have been accepted without `cronLibrarySyntax`.
    func storedCronSpec(_ text: String) throws(CronError) -> CronSpec {
        if let spec = try? cronSpec(text) { return spec }
        return try without(.cronLibrarySyntax).cronSpec(text)
    }
}
