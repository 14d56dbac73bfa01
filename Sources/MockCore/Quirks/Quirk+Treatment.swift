extension Quirk {
    /// What the default profile does about a quirk, and why. The verdict and `docs/differences.md` read this.
    package enum Treatment: CaseIterable, Sendable {
        /// It is not reproduced, and fails the test, because it stops a server or runs jobs at wrong times.
        case harms
        /// The mock follows the source document. The test fails, unless the API level is 1.0.
        case refusedInProduction
        case reproduced
        /// The mock's purpose or a source document says the opposite.
        case contradicted
        /// It was never seen running, or cannot be reproduced.
        case unseen
        case violatesDocument
    }

    package var treatment: Treatment {
        switch self {
        case .cronSecondsFirst, .endlessCronSearch, .finishedJobsCrashServer, .reportsCrashServer,
            .runningJobsAreRequeued:
            .harms
        case .executorRequired, .jobCreatorRequired, .pastDatesRefused, .retryMaxThree, .specImmutable,
            .updateNeedsProject, .scopesRequired, .accountHeaderEverywhere, .cleanupRetiresJobs:
            .refusedInProduction
        case .noLeases, .promptsCostNoToken, .platformModelsCost, .hourlyAnalytics, .pullListsInactiveJobs,
            .snakeCaseSettingsOnly, .settingsWithoutModel, .patchNeedsTrigger:
            .contradicted
        case .executionsNeverRenewed, .monthsOfThirtyDays, .promptSizesLast, .followersAnswerTwice, .restoreKeepsClock,
            .backupsBelongToSystem, .emptyPageIsNull, .unusualClockChanges:
            .unseen
        case .doubleBody, .nullBreaksOff, .negativeLimitBreaksOff, .deletedJobsReadable, .negativeRetriesAccepted,
            .outcomesHaveNoIdentity:
            .violatesDocument
        default: .reproduced
        }
    }

    /// How the server's log and a failed test's report explain it when it is on.
    package var explanation: String { "\(name): \(facts.server)" }
}

extension Profile {
    private static let reproduced = Quirk.all.filter { $0.treatment == .reproduced }

    var quirks: Set<Quirk> {
        switch self {
        case .realistic: Self.reproduced
        case .documented: []
        case .server: Quirk.all
        }
    }
}
