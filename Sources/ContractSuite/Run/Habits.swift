import ContractReport

/// The known ways of the real server that this suite meets, by the rows of server-behaviour 13.2.
enum Habits {
    /// How one quirk shows in the scenarios.
    private struct Deviation {
        let quirk: String
        let habit: Habit

        init(_ quirk: String, row: Int, _ sentence: String, _ signs: [Habit.Sign]) {
            self.quirk = quirk
            habit = Habit(row: row, sentence, signs)
        }
    }

    private static let deviations = requests + rows + jobs + others
    static let all = deviations.map(\.habit)

    /// Those of the quirks that the server is expected to have.
    static func expected(by options: SuiteOptions) -> [Habit] {
        deviations.filter { options.quirks[$0.quirk] ?? (options.profile == .server) }.map(\.habit)
    }

    private static let jobRules = "a job needs createdBy, at most 3 retries and dates to come, and keeps its spec"
    private static let jobUpdate = "jobs: a change touches what it names, and nothing else"

    private static let requests = [
        Deviation(
            "account-header-everywhere", row: 17, "an admin's key is refused for every account but its own",
            ["*Account*", "*ExecutionCount*", "getAIUsage"].map {
                .init("scopes: \($0) is allowed with admin", "neither 401 nor 403, found 403")
            }),
        Deviation(
            "order-by-modified-by-fails", row: 29, "lists cannot be ordered by modified_by",
            [.init("paging: * is ordered by modified_by, both ways", "status 200, found")]),
        Deviation(
            "followers-answer-twice", row: 33, "a follower lets its own answer follow the redirect in the same body",
            [.init("cluster-states: * answers 302 when follower", "expected JSON, found")]),
        Deviation(
            "double-body", row: 54, "an empty body is answered with two JSON documents after each other",
            [.init("bodies: * needs a body", "expected JSON, found")]),
        Deviation(
            "missing-account-is-server-error", row: 55, "a missing account header is a 500 where the handler reads it",
            ["*LocalExecutor*", "*LocalExecutions", "*AISettings", "*PromptRequests"].map {
                .init("account-header: \($0) with *", "status 400, found 500")
            }),
        Deviation(
            "project-syntax-is-bad-request", row: 56, "a body that is no JSON is a 400 at projects, not a 422",
            [.init("bodies: createProject *", "status 422, found 400")]),
        Deviation(
            "no-allow-header", row: 58, "a wrong method is refused without Allow",
            [.init("routing: * is not allowed", " in Allow, found")]
        ),
        Deviation(
            "executor-list-errors-are-server-errors", row: 59, "a wrong query is a 500 at the list of executors",
            [.init("paging: /executors?* is refused", "found 500")]),
    ]

    private static let rows = [
        Deviation(
            "executor-update-answers-first", row: 23, "changing an executor answers with another one",
            // Executor 1, or an empty one where that belongs to another account.
            ["executors: it changes, and keeps its address when none is given", "consistency: updateExecutor *"]
                .flatMap { [Habit.Sign($0, "found row 0 instead"), Habit.Sign($0, "found row 1 instead")] }),
        Deviation(
            "executor-update-clears", row: 89, "changing an executor clears the fields that the request leaves out",
            [.init("consistency: updateExecutor keeps *", "found that name changed")]),
        Deviation(
            "unknown-executor-is-zero", row: 24, "an executor that does not exist is answered as an empty one",
            [
                .init("scopes: getExecutor *", "found row 0"), .init("path-ids: getExecutor *", "found row 0"),
                .init("path-ids: updateExecutor *", "found row 0"),
                .init("isolation: executors of another account cannot be changed", "found row 0"),
                .init("isolation: executors of another account cannot be changed", "status 404, found 200"),
                .init("path-ids: getExecutor *", "status 404, found 200"),
                .init("isolation: executors of another account cannot be read", "found row 0"),
                .init("isolation: executors of another account cannot be read", "status 404, found 200"),
            ]),
        Deviation(
            "archived-authenticates", row: 26, "an archived credential still authenticates",
            [.init("authentication: an archived credential no longer authenticates", "found the call succeeded")]),
        Deviation(
            "zero-dates", row: 30, "an unset date is the year 1",
            [.init("*: * can be made", "no dateModified of a new row, found")]),
        Deviation(
            "unknown-credential-is-bad-request", row: 46, "a credential that does not exist is a 400",
            [
                .init("path-ids: *Credential knows no id *", "status 404, found 400"),
                .init("credentials: deleted, it is gone", "status 404, found 400"),
                .init("isolation: credentials of another account cannot be *", "status 404, found 400"),
            ]),
        Deviation(
            "unknown-executor-delete-is-bad-request", row: 47,
            "an executor that does not exist is a 400 when it is deleted",
            [
                .init("executors: deleted, it is gone", "status 404, found 400"),
                .init("path-ids: deleteExecutor knows no id *", "status 404, found 400"),
                .init("isolation: executors of another account cannot be deleted", "status 404, found 400"),
            ]),
        Deviation(
            "unknown-executor-is-zero", row: 91, "a deleted executor can still be read",
            [.init("executors: deleted, it is gone", "status 404, found the call succeeded")]),
    ]

    private static let jobs = [
        Deviation(
            "executor-required", row: 7, "a job needs an executor",
            [.init("job-rules: a job without executor is fine", "status 202, found 400")]),
        Deviation(
            "cron-seconds-first", row: 18, "a cron spec of five fields begins with seconds, so that 7 is a month",
            [.init("job-rules: a job with weekday 7 is refused", "status 400, found 202")]),
        Deviation(
            "pull-lists-inactive-jobs", row: 21, "a pull brings jobs that are switched off, too",
            [.init("local-executors: its active jobs are pulled, with a real start", "active jobs:")]),
        Deviation(
            "update-needs-project", row: 22, "a change of a job needs its project",
            [.init(jobUpdate, "found 404: project")]),
        Deviation(
            "job-creator-required", row: 43, jobRules,
            [.init("job-rules: a job without createdBy is fine", "status 202, found 400")]),
        Deviation(
            "retry-max-three", row: 43, jobRules,
            [
                .init("job-rules: a job with 15 retries is fine", "status 202, found 400"),
                .init(jobUpdate, "found 400: "),
            ]),
        Deviation(
            "past-dates-refused", row: 43, jobRules,
            [.init("job-rules: a job with an end in the past is fine", "status 202, found 400")]),
        Deviation(
            "spec-immutable", row: 43, jobRules,
            [.init(jobUpdate, "found 400: "), .init("jobs: a change to *", "expected a message about")]),
        Deviation(
            "deleted-jobs-readable", row: 69, "a deleted job can still be read",
            [
                .init("jobs: deleted, it is gone", "status 404, found the call succeeded"),
                .init("projects: deleted, it is gone, and its jobs with it", "status 404, found the call succeeded"),
            ]),
        Deviation(
            "dates-need-offset", row: 72, "a date needs an offset",
            [.init("job-rules: a job with dates without offset is fine", "status 202, found 422")]),
        Deviation(
            "strict-job-decoding", row: 72, "the error for an invalid date does not name its field",
            [.init("job-rules: a job with a start that is no date is refused", "parsing time ")]),
    ]

    private static let others = [
        Deviation(
            "fifty-executions-a-page", row: 15, "the execution log has 50 rows a page",
            [.init("executions: without limit there are 10 rows a page", "limit 10, found 50")]),
        Deviation(
            "hourly-analytics", row: 20, "analytics count by the hour",
            [.init("executions: analytics count a point a minute around the instant", "points: 721, found 13")]),
        Deviation(
            "blank-prompts-pass", row: 97, "a prompt of blanks is a 500",
            [
                .init("prompts: a blank prompt at * is refused", "status 400, found 500"),
                .init("prompts: an answer costs one token, a refusal none", "status 400, found 500"),
            ]),
        Deviation(
            "prompt-limits-are-server-errors", row: 38, "a prompt beyond the limits is a 500",
            [.init("prompts: * at * is refused", "status 400, found 500")]),
        Deviation(
            "prompts-cost-no-token", row: 39, "prompts cost no tokens of the account",
            [
                .init("prompts: an answer costs one token, a refusal none", "expected tokens"),
                .init("prompts: without tokens there is no answer at *", "status 402, found 200"),
                .init("schedule: without tokens nothing is scheduled", "status 402, found the call succeeded"),
            ]),
        Deviation(
            "order-direction-ignored", row: 64,
            "the execution log is ordered both ways only with orderBy and in capitals",
            [.init("executions: the log is ordered by *", "expected dates ")]),
        Deviation(
            "cluster-faults-are-server-errors", row: 101, "a node that does not exist is a 500",
            [.init("cluster: * knows no node 999999", "status 404, found 500")]),
        Deviation(
            "unknown-nodes-removed", row: 101, "a node that does not exist is a 500, or a 200 when it is removed",
            [.init("cluster: removeNode knows no node 999999", "status 404, found 200")]),
        Deviation(
            "cluster-faults-are-server-errors", row: 102, "a rebuild forced on another node than the seed is a 500",
            [.init("cluster: /cluster/force-rebuild?seedNodeId=999999 is refused", "status 400, found 500")]),
    ]
}
