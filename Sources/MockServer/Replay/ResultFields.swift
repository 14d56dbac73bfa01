import MockCore
import WireJSON

/// The fields of a response that the results of earlier runs decide.
struct ResultFields {
    private typealias Fields = (always: Set<String>, ofOtherAttempts: Set<String>)

    private static let clock: Fields = (
        ["succeeded", "failed"], ["fired", "first", "last", "reason", "nextDue", "from", "to", "now"]
    )
    private static let executions: Fields = (
        ["state", "success", "failed"],
        [
            "total", "scheduled", "points", "id", "uniqueId", "executionVersion", "dateCreated",
            "lastExecutionDatetime", "nextExecutionDatetime",
        ]
    )
    /// The key is the first segment of a path of the control API or of Scheduler0.
    private static let byResource: [Substring: Fields] = [
        "accounts": ([], ["executionCount"]),
        "clock": clock,
        "cluster": ([], ["executionTime"]),
        // The number of copies decides which webhook has an ID.
        "deliveries": (["id", "jobIds", "executorId", "url", "attempt", "fault", "status", "outcome", "reason"], []),
        "executions": executions, "executions-summary": executions, "executions-totals": executions,
        "faults": ([], ["matched", "applied", "left"]),
        "jobs": (
            ["state", "reason", "deliveries"],
            ["last", "next", "unfinished", "status", "lastExecutionDate", "dateModified"]
        ),
        "schedule": ([], ["at"]),
        "snapshots": clock,
    ]

    private let names: Set<String>
    /// Whether the results also decide which attempts the response shows.
    private let showsOtherAttempts: Bool

    init?(of request: HTTPRequest, allowsRetries: Bool) {
        guard let resource = request.path.trimmingPrefix("/api/v1").split(separator: "/").first,
            let fields = Self.byResource[resource]
        else { return nil }
        showsOtherAttempts = allowsRetries || request.query("state") != nil
        names = showsOtherAttempts ? fields.always.union(fields.ofOtherAttempts) : fields.always
    }

    func explain(_ differences: [BodyDifference]) -> Bool {
        let otherRuns = Set(differences.filter { $0.path.last == "jobId" }.map { $0.path.dropLast() })
        return differences.allSatisfy { difference in
            // The envelope has a field `success` too, and a job's own data can have any field.
            let path = difference.path.first == "data" ? difference.path.dropFirst() : difference.path[...]
            if difference.path != ["success"], !path.contains("data"), path.contains(where: names.contains) {
                return true
            }
            let isRun = [difference.recorded, difference.replayed].contains { ($0?[0] ?? $0)?["jobId"] != nil }
            return showsOtherAttempts && (isRun || otherRuns.contains { difference.path.starts(with: $0) })
        }
    }
}
