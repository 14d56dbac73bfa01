package import ContractReport

/// The titles by which the baselines of earlier releases name checks that have since been renamed or split.
package enum FormerTitles {
    static func added(to check: Check) -> Check {
        var check = check
        check.formerNames = names(of: check) + origins[check.fullName, default: []].map { "\(check.scenario): \($0)" }
        return check
    }

    /// Maps a check to those that had its expectations in an earlier release, and that still exist without them.
    private static let origins: [String: [String]] = [
        "projects: a project keeps its createdBy": ["a project can be read back", "it can be read back"],
        "projects: an update records who made it and when": [
            "an update changes only a project's description", "its description changes, and nothing else",
        ],
        "ai-settings: the old path returns the same settings": [
            "an update keeps omitted keys, and clears omitted models and the region"
        ],
        // 0.6.0 skipped the operations on all features, which the real server treats like those on one.
        "path-ids: addAllFeaturesToAccount returns 404 for an unknown id": [
            "addFeatureToAccount returns 404 for an unknown id"
        ],
        "path-ids: removeAllFeaturesFromAccount returns 404 for an unknown id": [
            "removeFeatureFromAccount returns 404 for an unknown id"
        ],
        "unknown-fields: updateCredential ignores an accountId in its body": [
            "updateCredential ignores an unknown field"
        ],
        "unknown-fields: updateExecutor ignores an accountId in its body": ["updateExecutor ignores an unknown field"],
        "unknown-fields: updateJob ignores an accountId in its body": ["updateJob ignores an unknown field"],
        "unknown-fields: updateProject ignores an accountId in its body": ["updateProject ignores an unknown field"],
        "prompts: the old path classifies alike": ["a request is allowed, a question is not"],
        "backups: the progress shows a finished backup": [
            "the operator can make a backup and read its task", "an admin key can make a backup and read its task",
        ],
    ]

    /// Returns the full names of the checks that this one replaces, wholly or in part.
    package static func names(of check: Check) -> [String] {
        let rows = [check.scenario, "*"].flatMap { successors[$0] ?? [:] }
        return rows.flatMap { former, patterns in
            patterns.compactMap { TitlePattern($0).wildcards(in: check.name) }
                .map { "\(check.scenario): \(TitlePattern(former).filled(with: $0))" }
        }
    }

    /// For each scenario, maps a former title to the titles that replace it. A `*` in a former title stands for what
    /// the `*` of its successor matches.
    private static let successors: [String: [String: [String]]] = [
        "*": [
            "a project and an executor": ["a project and a local executor can be created"],
            "an account without rows, for *": ["the suite's account \"*\" can be prepared"],
        ],
        "accounts": [
            "it can be read back": ["an account can be read back"],
            "it can be renamed": ["an account can be renamed"],
            "the account of an earlier run": ["the account of an earlier run can be used again"],
        ],
        "acting-as": [
            "X-Act-As-API-Key without the operator's login is nothing": [
                "X-Act-As-API-Key is refused without the operator's login"
            ]
        ],
        "ai-settings": [
            "what is not named stays, but for the models and the region": [
                "an update keeps omitted keys, and clears omitted models and the region"
            ],
            "a key is kept *": ["a key is stored *"],
            "a key is kept and masked (new path, openai_api_key)": ["updateAISettings *"],
        ],
        "authentication": [
            "a wrong key beside the operator's login does no harm": [
                "a wrong key beside the operator's login is ignored"
            ]
        ],
        "backups": [
            "there is always a progress to tell": ["the progress of backups can always be read"],
            "a backup is restored: what came after it is gone, what was before is back": [
                "a restore brings back the rows of the backup, and no later ones"
            ],
            "a backup is made by a task": ["* can make a backup and read its task"],
            "a backup goes to a file": ["* can back up to a named file"],
        ],
        "batches": [
            "one bad job, and none is made": ["a batch with one invalid job creates no job"],
            "another account's task is not to be seen": ["another account's task cannot be read"],
            "a job that is no list is refused": ["a job outside a list is refused"],
            "* are refused": ["a batch with * is refused"],
        ],
        "browsers": [
            "a page may read an answer": ["a successful response allows other origins"],
            "a page may read a refusal": ["an error response allows other origins"],
        ],
        "cluster": [
            "* answers": ["* returns 200"],
            "/cluster/add-node* lacks an address": ["/cluster/add-node* is refused for its missing address"],
        ],
        "credentials": [
            "it can be read back, without its secret": ["a credential can be read back, without its secret"],
            "it is in the list, without its secret": ["a new credential is listed, without its secret"],
            "it opens what its scopes allow": ["a new credential has its scopes and no others"],
            "archiving takes it from the list, un-archiving brings it back": [
                "a credential is listed only while it is not archived", "updateCredential *",
            ],
            "archive says who did it": ["archiving a credential stores archivedBy"],
            "a life of * s is one of * s": ["a credential with expiresInSeconds * expires after * s"],
            "a credential to change": ["a credential with one scope can be created"],
            "refusals have changed nothing": ["a refused request does not change the credential"],
            "deleted, it is gone": ["credentials can be deleted", "a deleted credential *", "deleting one *"],
        ],
        "determinism": [
            "some rows": ["a project and a local executor can be created"],
            "* answers alike twice": ["* returns the same response twice"],
        ],
        "executions": [
            "a job with a log": ["reported runs reach the log"],
            "totals are the account's own": ["the totals agree with the account's log"],
            "filters leave what they name": ["the log can be filtered by job, project and state"],
            "0 is no filter": ["a jobId or projectId of 0 does not filter the log"],
            "cleaning up leaves what is young": ["cleaning up the log keeps recent rows"],
            "without limit there are 10 rows a page": [
                "without limit a page of the log has 10 rows", "without offset *",
            ],
            "analytics count a point a minute around the instant": [
                "the points of analytics *", "analytics have *", "analytics count *",
            ],
        ],
        "executors": [
            "it can be read back, without its secret": [
                "an executor can be read back, without its secret", "updateExecutor *",
            ],
            "it is in the list, without its secret": ["a new executor is listed, without its secret"],
            "it changes, and keeps its address when none is given": ["an update *", "updateExecutor *"],
            "deleted, it is gone": ["executors can be deleted", "a deleted executor *", "deleting one *"],
        ],
        "features": [
            "an account without features": ["all features can be removed from an account"],
            "a feature is given, twice does no harm": ["a feature that is added twice is held once"],
            "a feature is taken": ["a feature can be removed", "removing a feature *"],
            "all are given and taken": ["all features can be added and removed at once"],
        ],
        "freshness": [
            "a project to read": ["a project can be created"]
        ],
        "health": [
            "the cluster tells its leader": ["the health check names the leader"],
            "a wrong credential does no harm": ["the health check ignores a wrong credential"],
        ],
        "isolation": [
            "a job": ["a job can be created"],
            "rows of the other account": ["a second account can create rows"],
            "names are taken only in one's own account": ["two accounts can have projects of the same name"],
            "the execution log is one's own": ["the execution log has only the account's own rows"],
        ],
        "job-rules": [
            "a job with data beyond 3 KB is refused": ["a job with * bytes of data *"],
            "a job * is fine": ["a job * is accepted"],
            "a job with a minute of 60 is refused": ["a job with a minute of 60 in *"],
            "a job with weekday 7 is refused": ["a job with weekday 7 in *"],
            "a job with a spec that is none is refused": ["a job with a spec that is not cron is refused"],
        ],
        "jobs": [
            "it can be read back": ["a job can be read back"],
            "it is in the list": ["a new job is listed"],
            "a job without spec runs once, at its start": ["a job without spec is stored with its startDate"],
            "a change touches what it names, and nothing else": ["an update *", "updateJob *"],
            "deleted, it is gone": ["jobs can be deleted", "a deleted job *", "deleting one *"],
        ],
        "local-executors": [
            "a registered executor is an executor": ["a registered executor can be read as one of type local"],
            "a job to report on": ["a job of a local executor can be created"],
            "what is reported stands in the log": ["reported runs appear *", "a row that is reported twice *"],
            "no rows are no rows": ["an empty report commits nothing"],
            "its active jobs are pulled, with a real start": ["a pull*"],
        ],
        "paging": [
            "the pages of * make up the list": ["the pages of * have each row once", "a page of * can start *"],
            "* says which part it is": ["* returns its limit, offset and total"],
            "the client walks through all pages": ["the pages of projects have each project once"],
            "*?orderBy=id%3BDROP%20TABLE%20jobs is refused": ["*?orderBy=id%3BSELECT%201 is refused"],
            "jobs of one project alone": ["jobs can be filtered by project"],
        ],
        "path-ids": [
            "* refuses the id 1.5": ["* refuses the id 999999999.5"],
            "* knows no id 999999999": ["* returns 404 for an unknown id"],
            "getAsyncTask knows no task of this name": ["getAsyncTask returns 404 for an unknown task"],
        ],
        "projects": [
            "it can be read back": ["a project can be read back"],
            "it is in the list": ["a new project is listed"],
            "its description changes, and nothing else": [
                "an update changes only a project's description", "updateProject *",
            ],
            "refusals have changed nothing": ["a refused request does not change the project"],
            "its name is free again": ["the name of a deleted project can be used again"],
            "deleted, it is gone, and its jobs with it": [
                "jobs can be created *", "*delet*project*", "projects can be deleted",
            ],
        ],
        "prompt-log": [
            "the old path tells the same": ["the old path returns the same log"]
        ],
        "prompts": [
            "a cronExpression is a spec as it is": ["a prompt's cronExpression is a valid spec"],
            "answers at * tell the quota": ["responses at * count the quota down in their headers"],
            "an answer costs one token, a refusal none": ["* costs * token"],
        ],
        "quotas": [
            "an executor": ["a local executor can be registered"],
            "1000 times * is what a month has": ["* accepts 1000 requests a month"],
            "the usage says so": ["the AI usage shows the exhausted quotas"],
        ],
        "rotation": [
            "every secret is encrypted anew, and opens as before": ["credentials still authenticate after a rotation"],
            "the older call does the same": ["credentials still authenticate after a rotation at the old path"],
        ],
        "routing": [
            "an unknown path is not found before anyone is asked who he is": [
                "an unknown path is a 404 without credentials too"
            ],
            "DELETE /jobs is not allowed": ["PUT /jobs is not allowed"],
        ],
        "schedule": [
            "without executors there is a conflict": ["scheduling in an account without executors is a 409"],
            "the only executor is taken, the project made, the job there": [
                "scheduling creates the project and a job for the only executor"
            ],
            "an executor to schedule on": ["a local executor can be registered"],
        ],
        "scopes": [
            "scope admin is not for everyone to grant": ["a key without scope admin cannot grant it"]
        ],
        "send-times": [
            "three times, the best first, all in the window": ["three future times are suggested, the best first"],
            "the same question has the same answer": ["the same request gets the same suggestions"],
            "*: *": ["the code * is returned for *"],
        ],
        "suggestions": [
            "a promise is a commitment": ["a promise in a conversation is suggested as a commitment"],
            "the old path says the same": ["the old path returns the same suggestions"],
        ],
        "test-invoke": [
            "an executor to try": ["a webhook executor can be created"],
            "a target that does not answer is a result, not an error": [
                "an unreachable target is a failed invocation with status 200"
            ],
            "the job given is the job sent": ["a test invocation sends the given job"],
        ],
        "consistency": [
            "* changes the named row only": ["* changes only the named row", "* returns the updated row"]
        ],
    ]
}
