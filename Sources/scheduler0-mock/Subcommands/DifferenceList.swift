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

    @Flag(help: "Print docs/reference/differences.md.")
    var markdown = false

    func run() { Standard.output.write(markdown ? Self.page : Terminal.hanging(Self.list)) }

    private static var list: String {
        Quirk.allCases.map { quirk in
            let facts = quirk.facts
            return """
                \(quirk.name)
                  documented   \(facts.documents)
                  real server  \(facts.server)
                  advice       \(facts.instead)
                  evidence     \(facts.evidence.summary)
                  reproduced   \(facts.reproduced.summary)
                  in a test    \(facts.verdict.summary)

                """
        }.joined()
    }

    // MARK: docs/reference/differences.md

    private static var page: String {
        """
        # Differences from the real server

        A *quirk* is a known way in which the real server deviates from its API documentation. This page groups the
        quirks by the first [profile](concepts.md#profiles) that reproduces them. `--quirk NAME` and `--no-quirk NAME`
        switch a single one on or off. `scheduler0-mock differences --markdown` generates this page.

        A quirk that the mock reproduces is named in the header `X-Mock-Quirks`, once in the log, and in a failed test's
        report. Any other quirk that a request meets is a *difference*. It is named in `X-Mock-Differs`, in
        `GET /__admin/differences`, once in the log, and at the end of `exec` or pytest.

        The column "In a test" says what happens to a test that meets the quirk. If it is empty, the test gets a warning
        only where the mock does not reproduce the quirk. Strict mode fails on every quirk that is not silent. A seed and
        a refused request only warn. The mock cannot see that you follow some advice, such as making a receiver
        idempotent, so [accept the difference](reports.md#accept-a-finding) then.

        ## Reproduced from `lenient` on

        `scheduler0-mock differences` also prints what the documentation says of each. When a request creates or updates
        a job, the mock checks its next 12 years for clock changes, distant runs and an endDate between two runs.

        If a recurring job in a seed has no start or a past one, the mock assumes that its first run is over, and runs
        it by its spec. It does the same for a new job whose past start it accepts. The control API resumes a paused job
        in spite of `idle-jobs-stay-idle`. Under `task-events-first`, a task that has ended within the last second
        returns state 1, then state 2 without output, and then all of it.

        \(table(of: .from(.lenient)))

        ## Reproduced from `realistic` on

        A start that equals the world's present time is refused, because in production it would have passed when the
        request arrives. So is a start within the last minute of the real clock. A date that is past on the world's
        clock, but not on the real one, is accepted with a warning.

        The list that follows `POST /jobs` within a real second lacks that request's jobs, and the list after it has them.
        They are listed at once if their task has returned state 2, a request has found one by its ID, the test has moved
        the clock, or a fault has touched the POST. Their runs are not delayed.

        \(table(of: .from(.realistic)))

        ## Reproduced by `server`

        The other profiles leave these out because they do harm, contradict a source document or the OpenAPI document,
        or were never seen running. A spec of five fields only warns if `/prompt` has returned it at
        [API level](settings.md#api-levels) 1.0.

        \(table(of: .from(.server)))

        ## Reproduced only by name

        \(table(of: .byName))

        ## Never reproduced

        [Feature 3](quotas.md#features) raises an account's execution quota.

        \(table(of: .never))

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
        [What was run](../evidence/observed.md) has the details, and what the mock does not imitate.
        `scheduler0-mock calibrate` finds out which quirks your cluster has.

        Without `dates-keep-offset`, the mock returns dates in UTC. `zulu-dates-are-local` then does not warn of a date
        that a client may have copied from a response.

        """
    }

    private static let requeueing = """
        ## After a restart, creating jobs can crash the server

        The mock neither imitates this nor warns of it, because it depends on the node's history. It was seen on one
        node, and on the leader of three.

        The server numbers its async tasks and its queue rows separately, and creating task *n* queues the jobs of row
        *n* again, in whichever account. That does no harm while the row does not exist yet. The *lead* is the highest
        ID in `GET /cluster/dump/job-queues` minus the `id` of the newest task. Reading it needs admin rights.

        | Event | Change of the lead |
        |---|--:|
        | A restart | +1 for each project with active jobs |
        | A successful `POST /ai/schedule`; feature 3 in an account with jobs | +1 |
        | `POST /jobs` with an active job, or a rejected one | 0 |
        | A backup; in the patched server, `POST /jobs` with only inactive jobs | −1 |

        Above 0, each `POST /jobs` queues an earlier batch again. A waiting job only gets a second planned row, and its
        next webhook says `scheduled`. **A job that is being called or retried is called twice. If that is its last
        run, as for every one-time job, the server crashes**, and starts again normally. Otherwise its next two runs
        can share one `lastExecutionDateTime`. At a lead of 1, a handler that creates its next job during the call
        causes this itself. Waiting until the job is inactive protects only a single chain of jobs.

        Only the [patched server](../evidence/observed.md#14-two-versions-of-the-2026-server) can be cured. Wait until
        no job is being called, and then post one job with `"status": "inactive"` at a time, until the lead is 0. Repeat
        that after each event that raises the lead.
        """

    /// The documented behaviour has a column only where `serve` follows it.
    private static func table(of reproduction: QuirkFacts.Reproduction) -> String {
        func row(_ name: String, _ documented: String, _ others: String...) -> String {
            let cells = [name] + (reproduction == .from(.lenient) ? [] : [documented]) + others
            return "| \(cells.joined(separator: " | ")) |"
        }
        let head = row("Quirk", "Documented or expected", "Real server", "Advice", "In a test", "Other evidence")
        let rule = row("---", "---", "---", "---", "---", "---").filter { $0 != " " }
        let rows = Quirk.allCases.filter { $0.facts.reproduced == reproduction }.map { quirk in
            let facts = quirk.facts
            let verdict = facts.verdict == .warnsIfAbsent ? "" : facts.verdict.summary
            return row(
                "`\(quirk.name)`", facts.documents, facts.server, facts.instead, verdict, facts.evidence.beyondUsual)
        }
        return ([head, rule] + rows).joined(separator: "\n")
    }
}

extension QuirkFacts.Reproduction {
    fileprivate var summary: String {
        switch self {
        case .from(let first): "by " + Profile.allCases.filter { $0 >= first }.map(\.rawValue).joined(separator: ", ")
        case .byName: "only with --quirk"
        case .never: "never"
        }
    }
}

extension QuirkFacts.Verdict {
    fileprivate var summary: String {
        switch self {
        case .silent: "silent"
        case .warnsIfAbsent: "warns where it is not reproduced"
        case .warns: "warns"
        case .fails(from: .documented): "fails"
        case .fails(let first): "fails from \(first.rawValue) on, and otherwise warns"
        }
    }
}
