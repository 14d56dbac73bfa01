/// A rule that a release has corrected, and on which any later response can depend. The replay of an older recording
/// still follows it, so that the whole recording is compared and `--serve` shows the world as it was.
enum OldRule {
    /// `job-gone` and `other-jobs` applied to `PUT /__admin/jobs/{id}`.
    case controlMeetsJobFaults
    /// All accounts had the same rows of `other-jobs`.
    case accountsShareOtherJobs
    /// `webhook-early` ignored the quota, and its webhook was neither logged nor stored before the run was due.
    case earlyWebhooksLeaveNoTrace

    /// The last revision of recordings that were made under this rule.
    fileprivate var lastRevision: Int {
        switch self {
        case .controlMeetsJobFaults, .accountsShareOtherJobs, .earlyWebhooksLeaveNoTrace: 2
        }
    }
}

extension WorldOptions {
    func follows(_ rule: OldRule) -> Bool { replayedRevision.map { $0 <= rule.lastRevision } ?? false }
}
