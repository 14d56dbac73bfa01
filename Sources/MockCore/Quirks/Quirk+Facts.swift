extension Quirk {
    package var facts: QuirkFacts { Self.table[rawValue] }

    private static let table = allCases.map(\.row)

    private var row: QuirkFacts {
        switch self {
        case .cronSecondsFirst:
            QuirkFacts(
                [18, 19], "A five-field cron spec starts with the minute, a six-field spec with the second.",
                server: "The first field of a cron spec is always the second. A five-field spec has no day of the "
                    + "week.",
                instead: "Write six fields: `0 0 9 * * *` for 09:00 each day.",
                reproduced: .from(.server), verdict: .fails(from: .documented), changesRuns: true, evidence: .run)
        case .firstRunAtOnce:
            QuirkFacts(
                [74, 76], "A recurring job without startDate first runs at the next time that matches its spec.",
                server: "A job without startDate runs immediately and then follows its spec. Its startDate is the "
                    + "creation time in Z, so outside UTC the first PUT moves it, and can return 400.",
                instead: "Send a startDate that matches the spec.",
                avoidedBy: "create",
                verdict: .warns, changesRuns: true, evidence: .unlike2024("the first run follows the spec"))
        case .firstRunAtStartDate:
            QuirkFacts(
                [75], "A recurring job follows its spec from startDate on.",
                server: "A job first runs at startDate, even if that time does not match the spec.",
                instead: "Send a startDate that matches the spec.",
                avoidedBy: "create",
                changesRuns: true, evidence: .unlike2024("it ignores startDate and endDate"))
        case .zuluDatesAreLocal:
            QuirkFacts(
                [73], "A date that ends in Z is in UTC.",
                server: "A job's date that ends in Z is read as local time in the job's time zone. `+00:00` is stored "
                    + "as Z, so the next PUT moves it.",
                instead: "Send dates with the offset of the job's time zone: `2026-01-01T09:00:00-05:00`.",
                avoidedBy: "create",
                changesRuns: true)
        case .plannedRunStays:
            QuirkFacts(
                [77], "Changing a job's dates or time zone takes effect immediately.",
                server: "An update does not move the run that is already scheduled, and a new startDate affects no "
                    + "run at all.",
                instead: "To reschedule a job, create a new one with a startDate, and delete the old one.",
                avoidedBy: "change_schedule",
                verdict: .warns, changesRuns: true)
        case .idleJobsStayIdle:
            QuirkFacts(
                [78], "A reactivated job runs again.",
                server: "A job that has ended, was created inactive, or became due while it was inactive or had "
                    + "a local executor, does not run until the server restarts. A pause "
                    + "across a restart or during retries also costs runs.",
                instead: "To pause a job, delete it, and later create it again with a startDate.",
                avoidedBy: "pause",
                verdict: .warns, changesRuns: true)
        case .retriesOfRetries:
            QuirkFacts(
                [82, 83], "A failed run is retried up to retryMax times, and every attempt is logged.",
                server: "A run has up to retryMax + 1 attempts (one for a one-time job). Each makes up to retryMax "
                    + "+ 1 webhook calls and logs one execution. From the second, lastExecutionStatus is "
                    + "`failed`.",
                instead: "Keep retryMax small, and do not count calls by failed executions. Let the handler "
                    + "recognise a repeat, as `first_delivery` in Examples/safe-jobs does.",
                changesRuns: true, evidence: .unlike2024("it has no retryMax and does not retry a 500"))
        case .attemptsArePaid:
            QuirkFacts(
                [84], "Each run counts once against the account's execution quota.",
                server: "Each attempt of a run counts against the execution quota, but not each of its webhook calls.",
                instead: "Leave room in the execution quota for retries.")
        case .executionsNeverRenewed:
            QuirkFacts(
                [86], "The execution quota is renewed every month, at nextResetDate.",
                server: "The execution quota may never be renewed, and the jobs that it stops stay inactive.",
                instead: "Add executions with PUT /accounts/{id}/execution-count before the quota runs out.",
                reproduced: .from(.server), changesRuns: true,
                evidence: .inferred("the public code renews no quota, but the start-up code is private"))
        case .noLeases:
            QuirkFacts(
                [92], "A local executor renews a lease with each pull. A run that no executor pulled fails.",
                server: "Local executors have no leases. A run that no executor pulled is not logged.",
                instead: "Monitor the local executor directly: the execution log does not show that it has stopped.",
                reproduced: .from(.server))
        case .lastExecutionUnset:
            QuirkFacts(
                [79], "lastExecutionDate is the time of a job's last run.",
                server: "A job's lastExecutionDate is always `0001-01-01T00:00:00Z`.",
                instead: "Read dateCreated from GET /executions with `state=success` or `state=failed`.",
                verdict: .silent, evidence: .run)
        case .executorRequired:
            QuirkFacts(
                [7], "executorId is optional.",
                server: "A job without executorId is rejected with 400.",
                instead: "Send executorId with each job.",
                avoidedBy: "create",
                reproduced: .from(.realistic), verdict: .warns)
        case .jobCreatorRequired:
            QuirkFacts(
                [43], "createdBy is optional.",
                server: "A job without createdBy is rejected with 400.",
                instead: "Send createdBy with each job.",
                avoidedBy: "create",
                reproduced: .from(.realistic), verdict: .warns)
        case .pastDatesRefused:
            QuirkFacts(
                [43], "startDate and endDate may be in the past.",
                server: "A new job with a past date is rejected with 400. The present instant has passed when the "
                    + "request arrives.",
                instead: "Send a startDate and endDate in the future. To run a job now, start it a few seconds from "
                    + "now.",
                avoidedBy: "create",
                reproduced: .from(.realistic), verdict: .warns, evidence: .unlike2024("it accepts past dates"))
        case .datesNeedOffset:
            QuirkFacts(
                [72], "Dates without a UTC offset or a time are not mentioned.",
                server: "A date of a job or test invocation without a UTC offset or a time is rejected with 422.",
                instead: "Send full RFC 3339 dates: `2026-01-01T09:00:00+01:00`.",
                avoidedBy: "create",
                evidence: .run)
        case .retryMaxThree:
            QuirkFacts(
                [43], "retryMax can be up to 15.",
                server: "A retryMax above 3 is rejected with 400 unless the account has feature 1 "
                    + "(increased_retry_max_by_five), which allows more retries.",
                instead: "Send a retryMax of at most 3, or add feature 1 to the account.",
                reproduced: .from(.realistic), verdict: .warns)
        case .specImmutable:
            QuirkFacts(
                [43], "PUT can change a job's spec.",
                server: "A PUT with a different spec is rejected with 400.",
                instead: "To change the spec, create a new job with a startDate, and delete the old one.",
                avoidedBy: "change_schedule",
                reproduced: .from(.realistic), verdict: .warns,
                evidence: .partlyRun("it keeps the spec but returns 200"))
        case .updateNeedsProject:
            QuirkFacts(
                [22], "PUT /jobs/{id} requires only modifiedBy and can move the job to another project.",
                server: "A job's PUT without projectId is rejected with 404. The project never changes.",
                instead: "Send the job's current projectId with each PUT.",
                avoidedBy: "change_data",
                reproduced: .from(.realistic), verdict: .warns,
                evidence: .partlyRun("it keeps the project but does not require projectId"))
        case .deletedJobsReadable:
            QuirkFacts(
                [69], "A deleted job returns 404.",
                server: "GET still returns a deleted job, with deletedBy and dateModified. It has no status, or "
                    + "`deleted` if its project was deleted. A second DELETE returns 204.",
                instead: "Treat a job that has deletedBy as deleted.",
                avoidedBy: "get",
                reproduced: .from(.realistic), evidence: .unlike2024("it returns 404"))
        case .deletedJobsComeBack:
            QuirkFacts(
                [70], "A deleted job cannot be updated.",
                server: "PUT restores a deleted job.",
                instead: "Read the job first, and send no PUT if it has deletedBy.",
                avoidedBy: "change_data",
                changesRuns: true, evidence: .unlike2024("it returns 404"))
        case .deletedOwnersAccepted:
            QuirkFacts(
                [71], "A job cannot refer to a deleted project or executor.",
                server: "A new job may refer to a deleted project or executor, and an update to a deleted executor.",
                instead: "Check that the project and the executor exist before creating a job.",
                evidence: .unlike2024("it rejects a deleted project"))
        case .systemAccountUnchecked:
            QuirkFacts(
                [94], "Jobs are validated in every account.",
                server: "Jobs of the System account (ID 1) are not validated.",
                instead: "Use an account other than the System account.")
        case .taskEventsFirst:
            QuirkFacts(
                [28], "GET /async-tasks/{id} waits for the task to finish and returns it with its output.",
                server: "A GET that had to wait for a task returns state 1 or state 2 with empty output and a "
                    + "dateCreated in year 1.",
                instead: "Poll until the state is 3, or the state is 2 and the output is not empty.",
                avoidedBy: "create",
                verdict: .silent, evidence: .run)
        case .unknownExecutorIsZero:
            QuirkFacts(
                [24], "GET returns 404 for an unknown executor.",
                server: "GET of an unknown executor returns 200 with id 0 and empty fields. A deleted executor is "
                    + "returned in full, with the deletion as its dateModified.",
                instead: "Treat an executor with id 0 as not found.")
        case .unknownExecutorDeleteIsBadRequest:
            QuirkFacts(
                [47], "DELETE returns 404 for an unknown executor.",
                server: "DELETE of an unknown executor returns 400 with a message about the account.",
                instead: "Treat both 400 and 404 as not found.")
        case .deletedExecutorsWork:
            QuirkFacts(
                [91], "A deleted executor no longer exists, and its jobs fail.",
                server: "A deleted executor is only hidden from lists. It can be updated, test-invoked and pulled, "
                    + "and its jobs still run.",
                instead: "Delete an executor's jobs before deleting the executor.",
                changesRuns: true)
        case .executorUpdateNeedsType:
            QuirkFacts(
                [88], "PUT /executors/{id} accepts a single field.",
                server: "An executor's PUT without type is rejected with 400.",
                instead: "Send name, type and all fields of that type with each PUT.")
        case .executorUpdateClears:
            QuirkFacts(
                [89], "PUT /executors/{id} keeps an omitted name or command.",
                server: "An executor's PUT clears an omitted name, like description, tags, workingDir and "
                    + "payloadAggregation. A local executor without command is rejected.",
                instead: "Send all of the executor's fields with each PUT.",
                changesRuns: true)
        case .executorUpdateAnswersFirst:
            QuirkFacts(
                [23], "PUT /executors/{id} returns the updated executor.",
                server: "The response to an executor's PUT contains executor 1, whichever executor was updated.",
                instead: "Read the executor again after PUT.")
        case .anyExecutorType:
            QuirkFacts(
                [90], "An executor's type is one of three values.",
                server: "Any string that contains `webhook_url`, `cloud_function` or `local` is accepted as an "
                    + "executor's type.",
                instead: "Set type to `webhook_url`, `cloud_function` or `local`.")
        case .pullListsInactiveJobs:
            QuirkFacts(
                [21], "A local executor pulls only active jobs.",
                server: "A local executor's pull also returns inactive and ended jobs.",
                instead: "Skip jobs whose status is not active or whose endDate has passed.",
                reproduced: .from(.realistic), changesRuns: true)
        case .anyReportState:
            QuirkFacts(
                [93], "The state of a reported run is 0, 1 or 2.",
                server: "Any number is accepted as the state of a reported run.",
                instead: "Report only the states 0, 1 and 2.")
        case .archivedAuthenticates:
            QuirkFacts(
                [26], "An archived credential is disabled.",
                server: "An archived credential still authenticates.",
                instead: "To revoke a credential, delete it.",
                evidence: .run)
        case .accountHeaderEverywhere:
            QuirkFacts(
                [17], "Account and feature endpoints need no X-Account-ID, and an admin key can act for any account.",
                server: "An API key is rejected with 401 unless X-Account-ID is its own account.",
                instead: "Always send X-Account-ID. Use the operator login for other accounts.",
                reproduced: .from(.realistic), verdict: .warns)
        case .missingAccountIsServerError:
            QuirkFacts(
                [55], "A missing X-Account-ID returns 400.",
                server: "Without X-Account-ID, an operator gets 500 from /ai/settings, /ai/prompt-requests and "
                    + "/local-executors.",
                instead: "Always send X-Account-ID.")
        case .scopesRequired:
            QuirkFacts(
                [4], "A credential can be created without scopes.",
                server: "A credential without scopes is rejected with 400.",
                instead: "Send scopes, such as `[\"read\", \"write\", \"execute\"]`.",
                reproduced: .from(.realistic), verdict: .warns)
        case .plaintextSecretOnly:
            QuirkFacts(
                [3], "A new credential's secret is in apiSecret.",
                server: "A new credential's secret is only in plaintextSecret.",
                instead: "Read the secret from plaintextSecret.",
                verdict: .silent, evidence: .unlike2024("it returns apiSecret on every read"))
        case .unknownCredentialIsBadRequest:
            QuirkFacts(
                [46], "An unknown credential returns 404.",
                server: "GET and DELETE of an unknown credential return 400 with `code: 404` in the message.",
                instead: "Treat both 400 and 404 as not found.",
                evidence: .partlyRun("GET returns 400 but DELETE returns 204"))
        case .bodyIdWins:
            QuirkFacts(
                [66], "PUT updates the credential or executor whose ID is in the path.",
                server: "In the PUT of a credential or executor, an id in the body overrides the ID in the path.",
                instead: "Do not send id in the body.",
                changesRuns: true, evidence: .partlyRun("credentials only, as it has no executors"))
        case .projectSyntaxIsBadRequest:
            QuirkFacts(
                [56], "Malformed JSON or a field of the wrong type returns 422.",
                server: "Creating or updating a project returns 400 for malformed JSON or a field of the wrong type.",
                instead: "Treat both 400 and 422 as an invalid request.",
                evidence: .run)
        case .nullBreaksOff:
            QuirkFacts(
                [57], "A body of `null` is read as an empty object.",
                server: "A body of `null` closes the connection without a response when it updates a job, or creates "
                    + "or updates a project.",
                instead: "Send a JSON object as the body.",
                reproduced: .from(.server), evidence: .unlike2024("it responds normally"))
        case .orderByModifiedByFails:
            QuirkFacts(
                [29], "Lists can be ordered by modified_by.",
                server: "Ordering a list by modified_by fails with 500 (404 for credentials).",
                instead: "Order by date_modified.")
        case .executorListErrorsAreServerErrors:
            QuirkFacts(
                [59], "GET /executors returns 400 or 429 for an invalid query.",
                server: "GET /executors returns 500 for an invalid orderBy or orderByDirection.",
                instead: "Order only by documented columns.")
        case .emptyListUnchecked:
            QuirkFacts(
                [60], "An invalid limit or order is rejected.",
                server: "The credential and executor lists do not validate the query while they are empty.",
                instead: "Test list queries with at least one row.")
        case .emptyExecutorListIsShort:
            QuirkFacts(
                [61], "An empty executor list has total, offset, limit and executors.",
                server: "Every page of executors omits a total or offset of 0, and an empty list.",
                instead: "Treat a missing list as empty, and a missing number as 0.",
                verdict: .silent)
        case .emptyPageIsNull:
            QuirkFacts(
                [62, 63], "A list without rows is `[]`.",
                server: "The real server returns `[]` for an empty execution log. With this quirk, the mock returns "
                    + "`null`.",
                instead: "Treat null as an empty list.",
                reproduced: .byName, verdict: .silent, evidence: .refuted)
        case .fiftyExecutionsAPage:
            QuirkFacts(
                [15], "GET /executions returns 10 rows by default.",
                server: "GET /executions returns 50 rows by default.",
                instead: "Send a limit with GET /executions.")
        case .orderDirectionIgnored:
            QuirkFacts(
                [64], "orderDirection of GET /executions is case-insensitive and works without orderBy.",
                server: "In GET /executions, orderDirection applies only together with orderBy, and only as "
                    + "upper-case `ASC`.",
                instead: "Send orderBy with orderDirection, and write `ASC` in upper case.")
        case .hourlyAnalytics:
            QuirkFacts(
                [20], "Execution analytics have one point per minute.",
                server: "Execution analytics have 13 points, one per hour.",
                instead: "Sum the points by hour.",
                reproduced: .from(.server))
        case .monthsOfThirtyDays:
            QuirkFacts(
                [67], "retentionMonths counts calendar months.",
                server: "Each month of retentionMonths counts as 30 days.",
                instead: "Allow the retention cut-off to differ by a few days.",
                reproduced: .from(.server), evidence: .source)
        case .cleanupRetiresJobs:
            QuirkFacts(
                [68], "Cleaning up old logs only deletes logs.",
                server: "Cleaning up the log also deactivates all jobs of the account if the executions left plus the "
                    + "rows of the log exceed the monthly quota. One planned run in a new account is enough.",
                instead: "Do not clean up the log of an account that has active jobs.",
                reproduced: .from(.server), verdict: .fails(from: .realistic), changesRuns: true)
        case .negativeLimitBreaksOff:
            QuirkFacts(
                [65], "GET /executions rejects a negative limit.",
                server: "GET /executions with a negative limit closes the connection without a response. The public "
                    + "source has fixed this, and returns 400.",
                instead: "Send a limit of 1 or more.",
                reproduced: .from(.server))
        case .promptLimitsAreServerErrors:
            QuirkFacts(
                [38], "A prompt that exceeds the size limits returns 400.",
                server: "A prompt that exceeds the size limits returns 500.",
                instead: "Limit a prompt to 160 bytes, each list to 5 items and each item to 36 bytes.")
        case .promptLimitsInBytes:
            QuirkFacts(
                [95], "Prompt size limits count characters.",
                server: "A prompt's size limits count bytes, without surrounding whitespace.",
                instead: "Limit a prompt to 160 bytes, each list to 5 items and each item to 36 bytes.")
        case .promptSizesLast:
            QuirkFacts(
                [96], "A prompt's size is validated first.",
                server: "Quota and credits are checked before a prompt's size.",
                instead: "Validate a prompt's size before sending it.",
                reproduced: .from(.server), evidence: .source)
        case .blankPromptsPass:
            QuirkFacts(
                [97], "A prompt of only whitespace returns 400.",
                server: "/ai/prompt returns 500 for a blank prompt, and the classifier accepts one.",
                instead: "Do not send blank prompts.")
        case .promptsCostNoToken:
            QuirkFacts(
                [39], "A prompt costs the account one token.",
                server: "Prompts cost no tokens. They count against a monthly quota.",
                instead: "Monitor the monthly AI quota instead of the token balance.",
                reproduced: .from(.server))
        case .platformModelsCost:
            QuirkFacts(
                [39], "Prompts cost only tokens.",
                server:
                    "The platform's own models are charged to a dollar balance. At 0, prompts are rejected with 402.",
                instead: "Set your own model and key with PUT /ai/settings, or have the balance topped up.",
                reproduced: .from(.server))
        case .failedSchedulesCount:
            QuirkFacts(
                [98], "A failed POST /ai/schedule has no side effects.",
                server: "After a 404 or 409 of POST /ai/schedule the prompt still counts against the quota, and a new "
                    + "project may remain.",
                instead: "Refer to a project and an executor that exist.")
        case .snakeCaseSettingsOnly:
            QuirkFacts(
                [37], "The Python client 1.2.0 sends AI settings in camelCase.",
                server: "AI settings in camelCase are silently ignored.",
                instead: "Send AI settings in snake_case: `openai_api_key`, `active_models`.",
                reproduced: .from(.server), changesRuns: true)
        case .settingsWithoutModel:
            QuirkFacts(
                [100], "AI settings have top-level provider and model fields.",
                server: "AI settings have their provider and model only in active_models. A PUT drops the two "
                    + "top-level fields.",
                instead: "Write active_models, and read its first item.",
                reproduced: .from(.server))
        case .clusterFaultsAreServerErrors:
            QuirkFacts(
                [101, 102], "An unknown node, or a rebuild on a node other than the seed node, is a client error.",
                server: "An unknown node, or a rebuild on a node other than the seed node, returns 500.",
                instead: "Look up the node with /cluster/list-nodes first.")
        case .unknownNodesRemoved:
            QuirkFacts(
                [101], "Removing an unknown node is an error.",
                server: "Removing an unknown node returns 200.",
                instead: "Confirm the removal with /cluster/list-nodes.")
        case .followersAnswerTwice:
            QuirkFacts(
                [33], "A follower redirects writes to the leader.",
                server: "The body of a follower's 302 also contains the follower's own response, as a second JSON "
                    + "document.",
                instead: "Follow Location with the same method, and ignore the body of a redirect.",
                reproduced: .from(.server), verdict: .silent,
                evidence: .sourceUnlike2024("it sends an operator 301 with an empty body"))
        case .errorObjects:
            QuirkFacts(
                [1, 51], "`data` in an error response is a string.",
                server: "For accounts, projects and AI settings, the `data` of an error can be an object.",
                instead: "Check the status first, and accept a string or an object as the error.",
                verdict: .silent, evidence: .run)
        case .doubleBody:
            QuirkFacts(
                [54], "An empty request body gets one error response.",
                server: "Seven endpoints respond to an empty body with two concatenated JSON documents.",
                instead: "Always send a body where one is required.",
                reproduced: .from(.server), verdict: .silent, evidence: .run)
        case .zeroDates:
            QuirkFacts(
                [30, 80], "An unset date is null or omitted.",
                server: "An unset date is `0001-01-01T00:00:00Z`, and empty fields are omitted, such as `archived` "
                    + "if it is false.",
                instead: "Treat a date in year 1 as unset, and a missing field as empty.",
                verdict: .silent, evidence: .run)
        case .noAllowHeader:
            QuirkFacts(
                [58], "A 405 response lists the supported methods in Allow.",
                server: "A 405 response has no Allow header.",
                instead: "Do not rely on the Allow header.",
                verdict: .silent, evidence: .run)
        case .patchNeedsTrigger:
            QuirkFacts(
                [], "In Flask-APScheduler, PATCH changes the parameters of a job's trigger.",
                server: "PATCH rejects a trigger's parameters with 500 unless the body also has `trigger`.",
                instead: "Send `trigger` with its parameters.",
                reproduced: .from(.server), evidence: .flask)
        case .schedulerNeverRecovers:
            QuirkFacts(
                [], "Flask-APScheduler can be started again after a shutdown.",
                server: "After a shutdown the scheduler starts again, but due jobs no longer call their functions.",
                instead: "Pause and resume the scheduler instead of shutting it down.",
                changesRuns: true, evidence: .flask)
        case .cronLibrarySyntax:
            QuirkFacts(
                [], "Whitespace around a spec is ignored, and a malformed field is rejected.",
                server: "Extra whitespace in a spec's descriptor is rejected with 400. Spellings such as `9,`, `+1`, "
                    + "`*-5` and `@every -5s` are accepted.",
                instead: "Use standard cron syntax, with single spaces and no whitespace around the spec.",
                evidence: .cronLibrary)
        case .repeatedHourRunsTwice:
            QuirkFacts(
                [], "A daily job runs once a day.",
                server: "A job runs twice when the clocks go back and its local time occurs twice.",
                instead: "Schedule the job outside the repeated hour or in UTC, or deduplicate runs in the receiver.",
                changesRuns: true, evidence: .runIn2024)
        case .strictTimeWindows:
            QuirkFacts(
                [], "In a request for send times, working hours may cross midnight, end at `24:00` and name `Monday`.",
                server: "In a request for send times, working hours across midnight are empty, `24:00` takes the "
                    + "default time, and `5:00 PM` means 05:00. Only days of three letters count, and only in working "
                    + "hours.",
                instead: "Write days as `MON` and times as `HH:MM`. End working hours by `23:59` of the same day, "
                    + "and give other windows no days.")
        case .cronSearchFiveYears:
            QuirkFacts(
                [], "A job runs at every time that matches its spec.",
                server: "A job stops running if its next run is more than five calendar years away.",
                instead: "Use one-time jobs for runs that are years apart.",
                changesRuns: true, evidence: .cronLibrary)
        case .endlessCronSearch:
            QuirkFacts(
                [], "A spec that never matches, such as 30 February, is harmless.",
                server: "A spec without a next run is accepted. After the job's first run, the jobs of every account "
                    + "stop, and deleting the job does not help.",
                instead: "Never send a spec that has no next run. To disable a job, delete it.",
                reproduced: .never, verdict: .fails(from: .documented), changesRuns: true,
                evidence: .unlike2024("it keeps a CPU core busy, and other jobs still run"))
        case .unusualClockChanges:
            QuirkFacts(
                [], "A job follows its spec in every time zone.",
                server: "Runs can be lost or added where clocks change at midnight, off the hour, or not by one hour.",
                instead: "Schedule the job in UTC, or check its runs around each clock change.",
                reproduced: .never, changesRuns: true, evidence: .cronLibrary)
        case .strictJobDecoding:
            QuirkFacts(
                [], "An empty date is unset, and read-only fields are ignored.",
                server: "An empty date, a lower-case `t` or `z` in a date, or an unused field of the wrong type is "
                    + "rejected with 422, or with 400 in a project or a new account. A local executor's "
                    + "registration accepts any tags.",
                instead: "Omit unset dates and read-only fields, and write dates as `2026-01-01T09:00:00+01:00`.",
                evidence: .run)
        case .localJobsLogFirstRun:
            QuirkFacts(
                [], "A local executor's runs are logged when it reports them.",
                server: "A new job of a local executor gets one execution in state 0 (scheduled), besides those that "
                    + "are reported.",
                instead: "Filter executions by state when counting a local executor's runs.")
        case .reportedJobsStayActive:
            QuirkFacts(
                [], "A local executor's one-time job becomes inactive when its result is reported.",
                server: "A local executor's one-time job stays active after its report, and every pull lists it "
                    + "again. So does a recurring job after its endDate.",
                instead: "Delete a one-time job once it has run. Report it without executionVersion, or the server "
                    + "cannot start again while the job exists.",
                verdict: .silent, changesRuns: true, isSwept: false)
        case .reportTimesNeedOffset:
            QuirkFacts(
                [], "A time without an offset in a local executor's report is in UTC.",
                server: "A local executor's report is accepted, but a time that is not RFC 3339 is stored as year 1.",
                instead: "Write the times of a report in RFC 3339, with an offset, as in `2026-01-01T09:00:00Z`.",
                changesRuns: true)
        case .restoreKeepsClock:
            QuirkFacts(
                [], "A restore brings back the whole world, with its clock and its sinks.",
                server: "After a restore, time goes on, and receivers keep the webhooks that they got after the "
                    + "backup.",
                instead: "Expect a job to run again after a restore. To take a test back in time, use a snapshot.",
                reproduced: .from(.server), verdict: .silent, isSwept: false,
                evidence: .inferred("neither is in the database"))
        case .backupsBelongToSystem:
            QuirkFacts(
                [106], "The task of a backup or restore belongs to the account that started it.",
                server: "The task of a backup or restore belongs to account 1. With any other account in the header, "
                    + "reading it returns 404.",
                instead: "Start the task and read it with the operator's login and `X-Account-ID: 1`.",
                reproduced: .from(.server), isSwept: false)
        case .datesKeepOffset:
            QuirkFacts(
                [107], "Dates are returned in UTC.",
                server: "The dates of jobs and reports keep the offset and decimals that were sent, and jobs are "
                    + "sorted by that text. Run times have the offset of the job's time zone.",
                instead: "Parse dates with their offset, and compare and sort them as instants.",
                verdict: .silent)
        case .tiesByAscendingId:
            QuirkFacts(
                [108], "A descending list begins with the newest row.",
                server: "A list has equal values in the order of ascending ID. The jobs of one request have the same "
                    + "dateCreated. An aggregated webhook is in ID order too.",
                instead: "Send `orderBy=id` where the order matters.",
                verdict: .silent)
        case .projectsLoseAuthors:
            QuirkFacts(
                [109], "A project has createdBy, modifiedBy and dateModified.",
                server: "A project's createdBy, modifiedBy and dateModified are not stored. The response to a write "
                    + "only repeats those that were sent.",
                instead: "Recognise a project by its ID or name.",
                verdict: .silent)
        case .updateSkipsZeroValues:
            QuirkFacts(
                [110], "PUT /jobs/{id} stores every field that is sent.",
                server: "A job's PUT ignores a retryMax of 0, and timezoneOffset without timezone.",
                instead: "To turn retries off, create a new job with a startDate. Send timezoneOffset together with "
                    + "timezone.",
                changesRuns: true)
        case .updateStoresReadOnlyFields:
            QuirkFacts(
                [111], "PUT /jobs/{id} ignores createdBy and dateModified.",
                server: "A job's PUT stores createdBy and dateModified as they were sent.",
                instead: "Leave createdBy and dateModified out of a PUT.",
                verdict: .silent)
        case .zeroIsAValue:
            QuirkFacts(
                [112], "An ID or a lifetime of 0 counts as absent.",
                server: "expiresInSeconds 0 means 5 minutes. An ID of 0 is unknown: 403 for a job's new executorId, "
                    + "400 for the filter projectId, and 404 for a new feature.",
                instead: "Leave an unset number out instead of sending 0.")
        case .updateChecksAdminScope:
            QuirkFacts(
                [113], "PUT /credentials/{id} ignores scopes.",
                server: "A credential's PUT with the scope admin is rejected with 403 unless the caller has it.",
                instead: "Leave scopes out of a PUT.")
        case .testJobsAreBare:
            QuirkFacts(
                [114], "The job of a test invocation has the fields of a stored job.",
                server: "The job of a test invocation has no id, projectId or startDate unless they were sent, and "
                    + "its executorId is that of the path. `age` counts back from now, not from executionTime.",
                instead: "Send every field of the job that your handler reads.",
                verdict: .silent)
        case .deletingTwiceSucceeds:
            QuirkFacts(
                [115], "A deleted credential or executor returns 404.",
                server: "Deleting a credential or executor again, or archiving a deleted credential, returns 204.",
                instead: "Do not use DELETE to find out whether a row exists.")
        case .tasksEchoJobs:
            QuirkFacts(
                [116], "A task's input is the request, and its output has the stored jobs.",
                server: "A task's input and output have the validated jobs, with any read-only fields that were sent. "
                    + "An unsent startDate is in year 1.",
                instead: "Take only the IDs from a task's output, and read the jobs.",
                verdict: .silent)
        case .negativeRetriesAccepted:
            QuirkFacts(
                [117], "A negative retryMax is rejected with 400.",
                server: "A negative retryMax is stored.",
                instead: "Send a retryMax of 0 or more.",
                reproduced: .from(.server))
        case .modelNamesKeepSpaces:
            QuirkFacts(
                [118], "The names in active_models are trimmed.",
                server: "The names in active_models are stored with their spaces.",
                instead: "Trim a model's name before sending it.",
                verdict: .silent)
        case .negativeOffsetsUnchecked:
            QuirkFacts(
                [119], "A negative offset is rejected with 400.",
                server: "A negative offset fails with 500, but GET /executions returns the first page.",
                instead: "Send an offset of 0 or more.")
        case .unknownAccountsUnchecked:
            QuirkFacts(
                [120], "An unknown account is rejected with 400 or 404.",
                server: "For the operator, an unknown account has empty lists, removing its features succeeds, and "
                    + "other writes and its AI usage fail with 500.",
                instead: "Check that the account exists with GET /accounts/{id}.")
        case .unknownFeaturesRemoved:
            QuirkFacts(
                [121], "Removing an unknown feature returns 404.",
                server: "Removing an unknown feature returns 204.",
                instead: "Take the IDs of features from GET /features.")
        case .trailingTextIgnored:
            QuirkFacts(
                [122], "A body is exactly one JSON value, and a missing one returns 400.",
                server: "Accounts and AI settings ignore any text after the first value. AI settings without a body "
                    + "return 422.",
                instead: "Send exactly one JSON object.")
        case .anyPathIsRestored:
            QuirkFacts(
                [123], "Only a file in the backup folder can be restored.",
                server: "A restore accepts any path. If the file is not a database, the server drops all tables and "
                    + "crashes. In the mock the task only fails.",
                instead: "Restore only a file that a backup has written.",
                changesRuns: true)
        case .outcomesHaveNoIdentity:
            QuirkFacts(
                [124], "A success or failure in the log has the uniqueId and the time of its run.",
                server: "A success or failure in the log has an empty uniqueId, a lastExecutionDatetime in year 1, "
                    + "and the job's startDate as its nextExecutionDatetime. Rows that a local executor reports keep "
                    + "their values.",
                instead: "Filter by `state=success` or `state=failed`, and read dateCreated, which is the end of the "
                    + "attempt.",
                reproduced: .from(.realistic), verdict: .silent)
        case .finishedJobsCrashServer:
            QuirkFacts(
                [125], "A finished one-time job can be activated again.",
                server: "The server crashes at every start once a finished one-time job is active again. Adding "
                    + "feature 3 activates all jobs of the account, and crashes it at once.",
                instead: "Create a new job instead of activating a finished one. Add feature 3 only to an account "
                    + "without jobs; otherwise add executions with PUT /accounts/{id}/execution-count.",
                reproduced: .never, verdict: .fails(from: .documented), changesRuns: true)
        case .runsAfterEndDate:
            QuirkFacts(
                [126], "A job does not run after its endDate.",
                server: "endDate is checked only after an attempt, so a job runs once more unless it ends exactly on "
                    + "a run. No attempt follows one that ends after endDate.",
                instead: "Set endDate to the exact time of the last run, in whole seconds. "
                    + "To end a job sooner, delete it.",
                changesRuns: true)
        case .attemptsKeepTheirRequest:
            QuirkFacts(
                [127], "Pausing, deleting or changing a job affects its next retry.",
                server: "An attempt makes all its calls with the body and URL of the first, even if the job is "
                    + "paused, deleted or changed meanwhile.",
                instead: "Let the handler check that the work is still wanted, and return 2xx if it is not.",
                changesRuns: true)
        case .finishedJobsAreRewritten:
            QuirkFacts(
                [128], "A job can be changed or deleted during its last run.",
                server: "After its last run, a job is stored as it was before that run, but inactive. A change during "
                    + "the run is lost, and a deleted job returns.",
                instead: "Wait until the job is inactive, and only then delete it or create the next one.",
                changesRuns: true)
        case .quotaCheckedAfterAttempt:
            QuirkFacts(
                [129], "Jobs stop when the execution quota reaches 0.",
                server: "Jobs stop only after an attempt that finds the execution quota at 0. A top-up before then "
                    + "saves them, and a new job still runs once.",
                instead: "Add executions with PUT /accounts/{id}/execution-count before the quota runs out.",
                changesRuns: true)
        case .featureThreeRequeuesJobs:
            QuirkFacts(
                [130], "Adding feature 3 only adds executions and activates jobs.",
                server: "Adding feature 3 plans all jobs again and marks them as modified by `system`. A job that the "
                    + "quota had stopped sends the lastExecutionDateTime of its first run again, so a handler may "
                    + "discard the run as a repeat.",
                instead: "Add executions with PUT /accounts/{id}/execution-count instead, and replace the jobs that "
                    + "the quota has stopped with new ones that have a startDate.",
                changesRuns: true)
        case .testInvokeRetries:
            QuirkFacts(
                [131], "A test invocation calls the executor once.",
                server: "A test invocation repeats a failed call up to retryMax times, 5 s apart, before it responds.",
                instead: "Leave retryMax out of a test invocation.",
                changesRuns: true)
        case .finishingSetsDateModified:
            QuirkFacts(
                [132], "dateModified is the time of a job's last update.",
                server: "A job that was never updated gets a dateModified when its last run ends.",
                instead: "Read modifiedBy to find out whether somebody has changed a job.",
                verdict: .silent)
        case .reportsCrashServer:
            QuirkFacts(
                [135], "A local executor may report a run with any of the documented fields.",
                server: "Two reports of an active job crash the server at every later start, if they have an "
                    + "executionVersion. One is a failure with retries left and no nextExecutionTime. The other is a "
                    + "one-time job's final result with a nextExecutionTime, as the official worker sends it.",
                instead: "Leave executionVersion out of the report. If you cannot, delete the job as soon as it is "
                    + "reported. Pausing it helps only while it stays paused.",
                reproduced: .never, verdict: .fails(from: .documented), changesRuns: true)
        case .runningJobsAreRequeued:
            QuirkFacts(
                [136], "Creating a job or adding feature 3 does not affect a run that is under way.",
                server: "Adding feature 3 queues the account's jobs again, and after a restart each POST /jobs can "
                    + "queue an earlier batch again. A job that is being called or retried is then called twice. If "
                    + "that is its last run, the server crashes.",
                instead: "Add feature 3 only to an account without jobs; otherwise add executions with PUT "
                    + "/accounts/{id}/execution-count.",
                reproduced: .never, verdict: .fails(from: .documented), changesRuns: true)
        case .newExecutorsAreTrimmed:
            QuirkFacts(
                [137], "An executor's name and webhookUrl are stored as they were sent.",
                server: "A new executor's name and webhookUrl are trimmed, and a blank name is rejected with 400.",
                instead: "Trim an executor's name and URL before sending them.")
        case .platformIsBedrock:
            QuirkFacts(
                [138], "A prompt to the platform's own model has the provider `platform`.",
                server: "A prompt to the platform's own model has the provider `bedrock`, in its response and in the "
                    + "prompt log.",
                instead: "Do not use the provider to find out whose model was used.",
                verdict: .silent)
        case .promptSearchIgnoresCase:
            QuirkFacts(
                [139], "The search of the prompt log finds the exact text.",
                server: "The search of the prompt log ignores the case of ASCII letters.",
                instead: "Filter the results yourself if the case matters.",
                verdict: .silent)
        case .newJobsAreUnlisted:
            QuirkFacts(
                [140], "A job can be listed as soon as POST /jobs has returned 202.",
                server: "A task creates the jobs after the 202, so the next list usually lacks them.",
                instead: "Poll GET /async-tasks/{id} until its state is 2, and only then list the jobs.",
                avoidedBy: "create",
                reproduced: .from(.realistic), verdict: .silent, isSwept: false)
        case .updateReplacesJob:
            QuirkFacts(
                [141], "PUT /jobs/{id} changes only the fields that it names.",
                server: "A job's PUT erases the data, retryMax and dates that it omits, and resumes a paused job "
                    + "unless it has the status. It returns 400 for a past date, and without spec and startDate.",
                instead: "Read the job, and send modifiedBy with its projectId, spec, data, retryMax, status and "
                    + "future dates, with the offset of its time zone. Omit a past startDate, which that server then erases.",
                avoidedBy: "change_data",
                reproduced: .byName, verdict: .fails(from: .realistic), changesRuns: true,
                evidence: .inferred(
                    "the code that was imported from the private repository does so (run), and only the public copy "
                        + "was patched. `calibrate` settles it for your server"))
        case .zeroLimitRefused:
            QuirkFacts(
                [142], "GET /executions accepts a limit of 0.",
                server: "GET /executions with a limit of 0 returns 400. The code before the public patches accepts it.",
                instead: "Send a limit of 1 or more.")
        case .fiveFieldsRefused:
            QuirkFacts(
                [], "A cron spec of five fields can name a day of the week.",
                server: "A spec of five fields is rejected with 400 if it is invalid when its first field is the "
                    + "second, as `0 9 * * MON` is.",
                instead: "Write six fields: `0 0 9 * * MON` for 09:00 on Mondays.",
                reproduced: .from(.realistic), verdict: .warns, evidence: .run)
        }
    }
}
