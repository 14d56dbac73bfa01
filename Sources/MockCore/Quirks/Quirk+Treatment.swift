extension Quirk {
    /// What the default profile does about a quirk, and why. The verdict and `docs/differences.md` read this.
    package enum Treatment: CaseIterable, Sendable {
        /// It is not reproduced, and fails the test, because it stops a server or runs jobs at wrong times.
        case harms
        /// As `harms`, but it only warns at API level 1.0, whose documentation shows the request.
        case harmsAboveFirstLevel
        /// A world with `likeProduction` reproduces it. In any other it fails the test, unless the API level is 1.0.
        case refusedInProduction
        /// A world with `likeProduction` reproduces it, although a source document says the opposite.
        case reproducedInTests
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
        case .cleanupRetiresJobs, .updateReplacesJob: .harmsAboveFirstLevel
        case .deletedJobsReadable, .pullListsInactiveJobs, .newJobsAreUnlisted, .outcomesHaveNoIdentity:
            .reproducedInTests
        case .executorRequired, .jobCreatorRequired, .pastDatesRefused, .retryMaxThree, .specImmutable,
            .updateNeedsProject, .scopesRequired, .accountHeaderEverywhere:
            .refusedInProduction
        case .noLeases, .promptsCostNoToken, .platformModelsCost, .hourlyAnalytics,
            .snakeCaseSettingsOnly, .settingsWithoutModel, .backupsBelongToSystem, .patchNeedsTrigger:
            .contradicted
        case .executionsNeverRenewed, .monthsOfThirtyDays, .promptSizesLast, .followersAnswerTwice, .restoreKeepsClock,
            .emptyPageIsNull, .unusualClockChanges:
            .unseen
        case .doubleBody, .nullBreaksOff, .negativeLimitBreaksOff, .negativeRetriesAccepted:
            .violatesDocument
        default: .reproduced
        }
    }

    /// Whether a run's summary names it when it is reproduced, because a passing test may not have noticed it.
    var isAnnounced: Bool {
        [.harms, .refusedInProduction].contains(treatment) || self == .firstRunAtOnce || losesRuns
    }

    /// Whether a request succeeds, and its job then does not run as the response shows.
    package var losesRuns: Bool { self == .idleJobsStayIdle || self == .plannedRunStays }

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

extension WorldOptions {
    private static let ofProduction = Set(
        Quirk.allCases.filter { [.refusedInProduction, .reproducedInTests].contains($0.treatment) })

    /// Whether API level 1.0 was chosen, whose documentation shows requests that the real server refuses.
    var isAtFirstLevel: Bool { apiLevel == .v1_0 && !assumesLevel }

    /// Whether the setting `likeProduction` is on and has an effect.
    var respondsLikeProduction: Bool { likeProduction == true && profile != .documented && !isAtFirstLevel }

    /// The quirks that are on: those of the profile and of `likeProduction`, and then the switches by name.
    var chosenQuirks: Set<Quirk> {
        let start = respondsLikeProduction ? profile.quirks.union(Self.ofProduction) : profile.quirks
        return quirks.reduce(into: start) { chosen, choice in
            guard let quirk = Quirk(name: choice.key) else { return }
            if choice.value { chosen.insert(quirk) } else { chosen.remove(quirk) }
        }
    }

    /// Whether a date that is past only on the world's clock is accepted, although `past-dates-refused` is on. A test
    /// that has moved its clock ahead may still compute its dates from the real one.
    var acceptsDatesOfWallClock: Bool {
        respondsLikeProduction && profile == .realistic && quirks[Quirk.pastDatesRefused.name] != true
    }
}
