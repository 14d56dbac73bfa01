import ContractReport
import Scheduler0Client

/// The lasting effects of a run on a real server. The verdict names them, whether it is GREEN or RED.
struct Aftermath: Sendable {
    /// Whether the node has ended at the last requests of `--may-harm`.
    var hasEndedNode = false
    private var hasResetRaft = false
    var hasExhaustedQuota = false
    private var hasCreatedJobs = false
    private var heldWorkers = 0

    mutating func note(_ operationID: String, status: Int?) {
        guard let status, (200..<300).contains(status) else { return }
        switch operationID {
        case "createJobs", "scheduleFromPrompt": hasCreatedJobs = true
        // Observed: observed 8 (C5).
        case "backupDatabase", "backupDatabaseToFile", "restoreDatabase": heldWorkers += 1
        case "resetRaft": hasResetRaft = true
        default: break
        }
    }

    /// - Parameter end: Why the run has ended early, if it has.
    func remarks(end: String?, isMock: Bool) -> [String] {
        var remarks = hasExhaustedQuota ? [QuotaWatch.message] : []
        if isMock { return remarks }
        if hasEndedNode {
            remarks.append("the last requests of --may-harm have ended the node")
        } else if hasResetRaft {
            remarks.append("--may-harm has reset Raft, which ends a real node")
        } else if hasCreatedJobs, end == Pace.silence || end?.hasPrefix("the gateway keeps") == true {
            remarks.append(QueueLead.possibleCause)
        }
        if heldWorkers > 0, !hasEndedNode {
            remarks.append(
                "restart the node: each backup or restore holds one of its ten workers, and this run has started "
                    + "\(heldWorkers)")
        }
        return remarks
    }
}
