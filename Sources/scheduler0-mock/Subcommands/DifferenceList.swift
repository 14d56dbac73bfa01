import ArgumentParser
import MockCore

/// `differences`: lists where the real server deviates from its documentation.
struct DifferenceList: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "differences",
        abstract: "List the real server's known deviations from its documentation, with advice and evidence.",
        discussion:
            "Use these names with --quirk and --no-quirk. They also appear in the headers X-Mock-Quirks and X-Mock-Differs."
    )

    @Flag(help: "Print docs/differences.md.")
    var markdown = false

    func run() { Standard.output.write(markdown ? Self.page : Terminal.hanging(Self.list)) }

    private static var list: String {
        Quirk.allCases.map { quirk in
            let facts = quirk.facts
            let warns = facts.isReported ? "yes" : "never"
            return """
                \(quirk.name)
                  documented   \(facts.documents)
                  real server  \(facts.server)
                  advice       \(facts.instead)
                  evidence     \(facts.evidence.summary)
                  by default   \(quirk.treatment.summary)
                  warns        \(quirk.isWarningOnly ? "under every profile" : warns)

                """
        }.joined()
    }

    // MARK: docs/differences.md

    private static var page: String {
        """
        # Differences from the real server

        A *quirk* is a known way in which the real server deviates from its API documentation. This page is
        ordered by what the default profile does about each.

        A quirk that the mock reproduces is named in the header `X-Mock-Quirks`, once in the log, and in a failed test's
        report. Any other quirk that would have changed the outcome is a *difference*. It is named in `X-Mock-Differs`,
        in `GET /__admin/differences`, once in the log, and at the end of `exec` or pytest.

        The mock cannot see that you follow some advice, such as making a receiver idempotent.
        [Accept the difference](reports.md#accept-a-finding) then. `--quirk NAME` and `--no-quirk NAME` switch one quirk
        on or off. `scheduler0-mock differences --markdown` generates this page.

        ## Quirks that fail the test

        These requests succeed on the real server, and do harm later. The mock accepts them too, and fails the test when
        it ends. They only warn if they come from a seed. A spec of five fields also only warns if `/prompt` has
        returned it at [API level](settings.md#api-levels) 1.0.
        [Feature 3](quotas.md#features) raises an account's execution quota.

        \(table { $0.treatment == .harms })

        These only warn at level 1.0, whose documentation shows the requests:

        \(table { $0.treatment == .harmsAboveFirstLevel })

        ## Quirks that are reproduced in tests

        A test's world, and any under `exec`, has the [setting](settings.md) `likeProduction`, and responds to these as
        production does. The mock follows the documentation instead under `serve` without `--like-production`, under the
        profile `documented`, and at API level 1.0.

        ### Refused in production

        Your code gets production's status and message, and the run's summary names the refusal. A spec of five fields
        that production cannot read is refused in the same way. A seed is not refused. If a world accepts one of these
        requests because `likeProduction` is off, the test fails afterwards, except at API level 1.0.

        A start that equals the world's present time is refused, because in production it would have passed when the
        request arrives. So is a start within the last minute of the real clock. A date that is past on the world's
        clock, but not on the real one, is accepted with a warning.

        \(table { $0.treatment == .refusedInProduction })

        ### Traps

        The list that follows `POST /jobs` within a real second lacks that request's jobs, and the list after it has them.
        They are listed at once if their task has returned state 2, a request has found one by its ID, the test has moved
        the clock, or a fault has touched the POST. Their runs are not delayed, and this quirk never warns.

        \(table { $0.treatment == .reproducedInTests })

        ## Quirks that are reproduced

        `scheduler0-mock differences` also prints what the documentation says of each. Strict mode fails a test that
        meets one. When a request creates or updates a job, the mock checks its next 12 years for clock changes, distant
        runs and an endDate between two runs.

        If a recurring job in a seed has no start or a past one, the mock assumes that its first run is over, and runs
        it by its spec. It does the same for a new job whose past start it accepts. The control API resumes a paused job
        in spite of `idle-jobs-stay-idle`. That quirk, `planned-run-stays`, `finished-jobs-are-rewritten` and
        `any-path-is-restored` can lose runs or data.

        \(table { $0.treatment == .reproduced && $0.facts.isReported && !$0.isRefuted })

        ### Quirks that never warn

        These change the format of a response or depend on timing, so no mode fails on them. `task-events-first` is a
        race on the real server. Within a second of its end, a job-creation task takes the longest path in the mock:
        state 1, then state 2 without output, then the complete task.

        \(table { $0.treatment == .reproduced && !$0.facts.isReported && !$0.isRefuted })

        ## Quirks that the default does not reproduce

        For most of these, the mock follows the documentation and reports a difference. `--profile server` reproduces
        them, except for `unusual-clock-changes` and those that the real server was found not to have.

        ### The mock's purpose or a source document says the opposite

        \(table { $0.treatment == .contradicted })

        ### Never seen running, or not reproducible

        \(table { $0.treatment == .unseen || $0.isRefuted })

        ### They violate the OpenAPI document

        \(table { $0.treatment == .violatesDocument })

        \(requeueing)

        ## When a warning is withdrawn

        `runs-after-end-date` and `reports-crash-server` no longer count if a request deletes or pauses
        the job in time: before the late run, or within a minute of the report and before feature 3 is added.

        - Deleting the project withdraws nothing, and resuming the job brings the warning back.
        - Moving the endDate onto a run also prevents the late run, unless the job has ended.
        - On a ticking clock, the minute is a real one. During an advance, the worker has until its second pull.
        - After a restart or a loaded state, earlier warnings no longer change. After restoring a snapshot, they can.
        - The header and the log keep every warning.

        ## Evidence

        Each quirk was seen on the running 2026 server, unless its row names other evidence.
        [What was run](evidence/observed.md) has the details, and what the mock does not imitate.
        `scheduler0-mock calibrate` finds out which quirks your cluster has.

        An invalid update of a deleted job returns 404 without a warning, although the real server can return 400. The
        profile `documented` returns dates in UTC, so there `zulu-dates-are-local` does not warn of a date that a client
        may have copied from a response.

        """
    }

    private static let requeueing = """
        ## After a restart, creating jobs can crash the server

        The mock neither imitates this nor warns of it, because it depends on the node's history. It was seen on one
        node. Several nodes should be immune (inferred from the source).

        The server numbers its async tasks and its queue rows separately, and creating task *n* queues the jobs of row
        *n* again, in whichever account. That does no harm while the row does not exist yet. The *lead* is the highest
        ID in `GET /cluster/dump/job-queues` minus the `id` of the newest task. Reading it needs admin rights.

        | Event | Change of the lead |
        |---|--:|
        | A restart | +1 for each project with active jobs |
        | A successful `POST /ai/schedule`; feature 3 in an account with jobs | +1 |
        | `POST /jobs` with an active job, or a rejected one | 0 |
        | `POST /jobs` with only inactive jobs; a backup | −1 |

        Above 0, each `POST /jobs` queues an earlier batch again. A waiting job only gets a second planned row, and its
        next webhook says `scheduled`. **A job that is being called or retried is called twice. If that is its last
        run, as for every one-time job, the server crashes**, and starts again normally. Otherwise its next two runs
        can share one `lastExecutionDateTime`. At a lead of 1, a handler that creates its next job during the call
        causes this itself. Waiting until the job is inactive protects only a single chain of jobs, so cure the node.

        To cure it, wait until no job is being called. Then post one job with `"status": "inactive"` at a time, until
        the lead is 0. Repeat that after each event that raises the lead.
        """

    /// The documented behaviour has a column only where the default profile follows it.
    private static func table(of isIncluded: (Quirk) -> Bool) -> String {
        let quirks = Quirk.allCases.filter(isIncluded)
        let isReproduced = quirks.allSatisfy { $0.treatment == .reproduced }
        func row(_ name: String, _ documented: String, _ others: String...) -> String {
            let cells = [name] + (isReproduced ? [] : [documented]) + others
            return "| \(cells.joined(separator: " | ")) |"
        }
        let head = row("Quirk", "Documented or expected", "Real server", "Advice", "Other evidence")
        let rule = "|" + String(repeating: "---|", count: isReproduced ? 4 : 5)
        let rows = quirks.map { quirk in
            let facts = quirk.facts
            return row("`\(quirk.name)`", facts.documents, facts.server, facts.instead, facts.evidence.beyondUsual)
        }
        return ([head, rule] + rows).joined(separator: "\n")
    }
}

extension Quirk.Treatment {
    fileprivate var summary: String {
        switch self {
        case .harms: "fails the test"
        case .harmsAboveFirstLevel: "fails the test, except at API level 1.0"
        case .refusedInProduction, .reproducedInTests: "reproduced in tests and under exec, except at API level 1.0"
        case .reproduced: "reproduced"
        case .contradicted, .unseen, .violatesDocument: "not reproduced"
        }
    }
}
