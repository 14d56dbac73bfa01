/// A rule that a release has corrected, and on which any later response can depend. The replay of an older recording
/// still follows it, so that the whole recording is compared and `--serve` shows the world as it was.
package enum OldRule {
    /// A fault applied to a CORS preflight as to any other request.
    case faultsApplyToPreflights
    /// The fault `status` chose its documented body from the examples of both profiles.
    case examplesIgnoreProfile
    /// `job-gone` and `other-jobs` applied to `PUT /__admin/jobs/{id}`.
    case controlMeetsJobFaults
    /// All accounts had the same rows of `other-jobs`.
    case accountsShareOtherJobs
    /// `webhook-early` ignored the quota, and its webhook was neither logged nor stored before the run was due.
    case earlyWebhooksLeaveNoTrace
    /// A run could have both a reported result and the mock's own failure.
    case reportsAreOnlyAdded
    /// A local executor's report changed the job that it named, even if the job had another executor.
    case reportsChangeAnyJob
    /// `remove-node` left node 1 in the list.
    case ownNodeStays
    /// A restore freed the names of later backups, and completed every unfinished backup task.
    case restoresForgetBackups
    /// The four quirks of reports and backups did not exist.
    case noReportOrBackupQuirks
    /// A world recognised its sinks only at the address on which its server listened.
    case sinksHaveOneAddress
    /// A time that Go accepts but RFC 3339 does not, such as one with a decimal comma, was treated as invalid.
    case noLenientGoTimes
    /// A manual run counted as a retry of a run that had failed at the same instant.
    case runsOfOneInstantMerge
    /// A seed's Flask-APScheduler job got no job defaults if its trigger was an object.
    case nestedTriggersIgnoreJobDefaults
    /// If any job default was set, such a job got the library's values for the others.
    case nestedTriggersGetAllJobDefaults
    /// A world whose seed had no System account never got one.
    case systemAccountStaysMissing
    /// The quirks were as they had been read in the server's source, without what running it has added and corrected.
    case quirksAsRead
    /// The quirks lacked what random requests and timelines have shown of the real server.
    case quirksAsFirstRecorded
    /// A recurring job became inactive as soon as it had no run left, even before its endDate.
    case jobsEndWithTheirLastRun
    /// A job that awaited its worker's report counted as ended, and a failure that a report had replaced stayed listed.
    case workersReportsUnnoticed
    /// Only jobs, projects and credentials were decoded strictly.
    case fewerStrictBodies
    /// No webhook named a manual run as its previous run.
    case manualRunsAreNotPrevious
    /// A webhook sent its copies to a sink without waiting for those of earlier webhooks.
    case copiesAreSentTogether
    /// Webhooks that reached a sink over HTTP, or that a fault ended, were under way together.
    case indirectWebhooksTakeNoTurns
    /// A sink got a manual run's webhook over HTTP, and so any whose URL was not plain. Such a webhook is a step of the
    /// recording, like one that a fault has ended.
    case someSinksAreCalledOverHTTP
    /// A sink got a webhook that cannot be sent over HTTP, such as one whose secret has a line break.
    case sinksTakeInvalidRequests
    /// A sink got a resent webhook before its forged copies, even if its URL was not plain.
    case resentWebhooksComeFirst
    /// Switching all faults off switched on the standing ones that were off.
    case standingFaultsReturn

    /// The last revision of recordings that were made under this rule.
    fileprivate var lastRevision: Int {
        switch self {
        case .nestedTriggersGetAllJobDefaults: 5
        case .faultsApplyToPreflights, .examplesIgnoreProfile: 3
        case .controlMeetsJobFaults, .accountsShareOtherJobs, .earlyWebhooksLeaveNoTrace: 2
        case .reportsAreOnlyAdded, .reportsChangeAnyJob, .ownNodeStays: 2
        case .restoresForgetBackups, .noReportOrBackupQuirks: 2
        case .sinksHaveOneAddress, .noLenientGoTimes, .runsOfOneInstantMerge: 3
        case .nestedTriggersIgnoreJobDefaults, .systemAccountStaysMissing: 4
        case .quirksAsRead: 5
        case .quirksAsFirstRecorded, .jobsEndWithTheirLastRun: 6
        case .workersReportsUnnoticed, .fewerStrictBodies: 7
        case .manualRunsAreNotPrevious: 9
        case .copiesAreSentTogether: 11
        case .indirectWebhooksTakeNoTurns: 12
        case .someSinksAreCalledOverHTTP: 13
        case .sinksTakeInvalidRequests, .resentWebhooksComeFirst, .standingFaultsReturn: 14
        }
    }
}

extension WorldOptions {
    func usesOldRule(_ rule: OldRule) -> Bool { replayedRevision.map { $0 <= rule.lastRevision } ?? false }

    /// The quirks of the release whose rules this world follows.
    var knownQuirks: Set<Quirk> {
        guard usesOldRule(.quirksAsFirstRecorded) else { return Quirk.all }
        var firstUnknown = Quirk.reportsCrashServer
        if usesOldRule(.quirksAsRead) { firstUnknown = .strictTimeWindows }
        if usesOldRule(.noReportOrBackupQuirks) { firstUnknown = .reportedJobsStayActive }
        let known = Set(Quirk.allCases.prefix(firstUnknown.rawValue))
        return usesOldRule(.quirksAsRead) ? known : known.intersection(Quirk.all)
    }

    /// The quirks that are switched by name. Those that the replayed release did not know are off, and do not warn.
    var quirkSwitches: [String: Bool] {
        guard usesOldRule(.quirksAsFirstRecorded) else { return quirks }
        return Quirk.all.subtracting(knownQuirks).reduce(into: quirks) { $0[$1.name] = false }
    }
}
