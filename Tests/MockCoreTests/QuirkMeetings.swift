import CivilTime
import MockCore
import Testing
import WireJSON

extension TestWorld {
    /// The names of the differences reported so far.
    var differences: [String] {
        control("GET", "differences").json["differences"]?.arrayValue?.compactMap { $0["name"]?.stringValue } ?? []
    }

    /// A world for tests whose updates name only the field that is their subject.
    static func keepingOmittedFields() throws -> TestWorld {
        try TestWorld { $0.quirks["update-replaces-job"] = false }
    }

    func warning(_ name: String) -> JSON? {
        control("GET", "differences").json["differences"]?.arrayValue?.first { $0["name"]?.stringValue == name }
    }

    /// Creates a job that runs alike under both profiles, and returns its ID.
    @discardableResult
    func soundJob(_ members: JSONObject = [:]) -> Int64 {
        var body: JSONObject = ["executorId": 456, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"]
        for member in members { body[member.key] = member.value }
        return job(body)
    }

    /// The status of a POST of one job.
    private func accepts(_ members: JSONObject) -> String {
        var body: JSONObject = [
            "projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "t", "spec": "0 0 9 * * *",
            "startDate": "2026-01-01T09:00:00Z",
        ]
        for member in members { body[member.key] = member.value.isNull ? nil : member.value }
        return "\(call("POST", "/jobs", [.object(body)]).status)"
    }

    private func status(
        _ method: String, _ target: String, _ body: JSON? = nil, as headers: [(String, String)] = TestWorld.key,
        raw: String? = nil
    ) -> String {
        "\(call(method, target, body, as: headers, raw: raw).status)"
    }

    func update(_ job: Int64, _ members: JSONObject) -> HTTPResponse {
        var body: JSONObject = ["modifiedBy": "t", "projectId": 123]
        for member in members { body[member.key] = member.value.isNull ? nil : member.value }
        return call("PUT", "/jobs/\(job)", .object(body))
    }

    private func next(_ job: Int64) -> String { explain(job, count: 1).text }

    private func fired(_ duration: String) throws -> String { try advance(by: duration)["fired"]?.text ?? "" }

    func localExecutor() -> JSON {
        call("POST", "/local-executors", ["name": "l", "command": "true", "createdBy": "t"]).data["id"] ?? 0
    }

    /// Changes fields of account 123 and replaces whole tables, by editing the state document.
    private func change(_ account: JSONObject, _ tables: JSONObject = [:]) {
        var state = control("GET", "state").json.objectValue ?? [:]
        state["accounts"] = .array(
            (state["accounts"]?.arrayValue ?? []).map { row in
                guard row["id"] == 123, var changed = row.objectValue else { return row }
                for member in account { changed[member.key] = member.value }
                return .object(changed)
            })
        for table in tables { state[table.key] = table.value }
        #expect(control("PUT", "state", .object(state)).status == 204)
    }

    /// The headers of the operator acting in an account.
    private static func theOperator(in account: String) -> [(String, String)] {
        theOperator + [("X-Account-ID", account)]
    }

    private func credential() -> JSON { call("POST", "/credentials", ["createdBy": "t", "scopes": ["read"]]).data }

    /// Runs a scenario that the quirk affects, and returns what a client sees.
    func meet(_ quirk: Quirk) throws -> String {
        switch quirk {
        // Time
        case .cronSecondsFirst: return next(soundJob(["spec": "0 9 * * *"]))
        case .fiveFieldsRefused: return accepts(["spec": "0 9 * * MON"])
        case .firstRunAtOnce:
            let job = soundJob(["startDate": nil])
            return "\(log(job))"
        case .firstRunAtStartDate: return next(soundJob(["startDate": "2026-01-01T03:00:00Z"]))
        case .zuluDatesAreLocal:
            return next(soundJob(["timezone": "America/New_York", "startDate": "2026-01-02T14:00:00Z"]))
        case .plannedRunStays:
            let job = soundJob()
            _ = update(job, ["startDate": "2026-01-05T09:00:00Z"])
            return next(job)
        case .idleJobsStayIdle:
            let job = soundJob()
            _ = update(job, ["status": "inactive"])
            try advance(by: "P1D")
            _ = update(job, ["status": "active"])
            return next(job)
        case .retriesOfRetries, .attemptsArePaid:
            change(["executionCount": 3])
            _ = control("PUT", "executors/456/outcomes", ["outcomes": [], "then": "failure"])
            let job = soundJob(["retryMax": quirk == .attemptsArePaid ? 2 : 1])
            return try fired("P3D") + "\(log(job))"
        case .executionsNeverRenewed:
            change(["executionCount": 5])
            try advance(by: "P32D")
            soundJob(["startDate": "2026-02-02T09:00:00Z"])
            return try fired("P8D")
        case .noLeases:
            let job = soundJob(["executorId": localExecutor()])
            try advance(by: "P1D")
            return "\(log(job))"
        case .cronLibrarySyntax: return accepts(["spec": "0 0 9, * * *"])
        case .repeatedHourRunsTwice:
            let job = soundJob(["spec": "0 30 2 * * *", "timezone": "CET", "startDate": "2027-10-30T02:30:00+02:00"])
            return explain(job).text
        case .cronSearchFiveYears:
            return explain(soundJob(["spec": "0 0 0 29 2 */7", "startDate": "2032-02-29T00:00:00Z"])).text
        case .strictJobDecoding: return accepts(["endDate": ""])
        case .localJobsLogFirstRun: return "\(log(soundJob(["executorId": localExecutor()])))"
        case .lastExecutionUnset:
            let job = soundJob()
            try advance(by: "P1D")
            return get(job)["lastExecutionDate"]?.text ?? ""

        // Jobs
        case .executorRequired: return accepts(["executorId": nil])
        case .jobCreatorRequired: return accepts(["createdBy": nil])
        case .pastDatesRefused: return accepts(["startDate": "2025-01-01T09:00:00Z"])
        case .datesNeedOffset: return accepts(["startDate": "2026-01-01T09:00:00"])
        case .retryMaxThree: return accepts(["retryMax": 5])
        case .specImmutable: return "\(update(soundJob(), ["spec": "0 0 10 * * *"]).status)"
        case .updateNeedsProject: return "\(update(soundJob(), ["projectId": nil]).status)"
        case .deletedJobsReadable, .deletedJobsComeBack:
            let job = soundJob()
            _ = call("DELETE", "/jobs/\(job)", ["deletedBy": "t"])
            return quirk == .deletedJobsReadable ? status("GET", "/jobs/\(job)") : "\(update(job, [:]).status)"
        case .deletedOwnersAccepted:
            let project = call("POST", "/projects", ["name": "p", "description": "d", "createdBy": "t"]).data["id"]
            _ = call("DELETE", "/projects/\(project?.text ?? "")", ["deletedBy": "t"])
            return accepts(["projectId": project ?? 0])
        case .systemAccountUnchecked:
            let system = Self.theOperator(in: "1")
            let project = call(
                "POST", "/projects", ["name": "p", "description": "d", "createdBy": "t"], as: system
            ).data["id"]
            let job: JSON = ["projectId": project ?? 0, "timezone": "Mars", "spec": "@daily", "createdBy": "t"]
            return status("POST", "/jobs", [job], as: system)
        case .taskEventsFirst:
            let job: JSON = ["projectId": 123, "timezone": "UTC", "spec": "@daily"]
            let task = call("POST", "/jobs", [job]).data.stringValue ?? ""
            let states = (1...2).map { _ in call("GET", "/async-tasks/\(task)").data["state"]?.text ?? "" }
            return states.joined()

        // Executors
        case .unknownExecutorIsZero: return status("GET", "/executors/99")
        case .unknownExecutorDeleteIsBadRequest: return status("DELETE", "/executors/99", ["deletedBy": "t"])
        case .deletedExecutorsWork:
            _ = call("DELETE", "/executors/456", ["deletedBy": "t"])
            return status("POST", "/executors/456/test-invoke")
        case .executorUpdateNeedsType: return status("PUT", "/executors/456", ["name": "n", "modifiedBy": "t"])
        case .executorUpdateClears:
            _ = call("PUT", "/executors/456", ["type": "webhook_url", "modifiedBy": "t"])
            return call("GET", "/executors/456").data["name"]?.text ?? ""
        case .executorUpdateAnswersFirst:
            let body: JSON = ["name": "n", "type": "webhook_url", "modifiedBy": "t"]
            return call("PUT", "/executors/456", body).data["id"]?.text ?? ""
        case .anyExecutorType:
            return status(
                "POST", "/executors", ["name": "n", "type": "my_local_box", "command": "true", "createdBy": "t"])
        case .pullListsInactiveJobs:
            let executor = localExecutor()
            soundJob(["executorId": executor, "status": "inactive"])
            return "\(call("GET", "/local-executors/\(executor.text)/jobs").data.arrayValue?.count ?? -1)"
        case .anyReportState:
            return status(
                "POST", "/local-executors/\(localExecutor().text)/executions",
                [["jobId": 1, "uniqueId": "u", "state": 7]])

        // Credentials, projects and accounts
        case .archivedAuthenticates:
            let key = credential()
            _ = call("POST", "/credentials/\(key["id"]?.text ?? "")/archive", ["archivedBy": "t"])
            let headers = [
                ("X-API-Key", key["apiKey"]?.stringValue ?? ""), ("X-Account-ID", "123"),
                ("X-Secret-Key", key["plaintextSecret"]?.stringValue ?? ""),
            ]
            return status("GET", "/projects", as: headers)
        case .accountHeaderEverywhere: return status("GET", "/features", as: Array(Self.key.prefix(2)))
        case .missingAccountIsServerError: return status("GET", "/ai/settings", as: Self.theOperator)
        case .scopesRequired: return status("POST", "/credentials", ["createdBy": "t"])
        case .plaintextSecretOnly: return "\(credential()["apiSecret"] == nil)"
        case .unknownCredentialIsBadRequest: return status("GET", "/credentials/99")
        case .bodyIdWins:
            let (one, other) = (credential()["id"] ?? 0, credential()["id"] ?? 0)
            return call("PUT", "/credentials/\(one.text)", ["id": other, "modifiedBy": "t"]).data["id"]?.text ?? ""
        case .projectSyntaxIsBadRequest: return status("POST", "/projects", raw: "{")
        case .nullBreaksOff:
            let requests = [("PUT", "/jobs/1"), ("POST", "/projects"), ("PUT", "/projects/123")]
            return requests.map { status($0.0, $0.1, raw: "null") }.joined(separator: " ")

        // Lists and logs
        case .orderByModifiedByFails: return status("GET", "/jobs?orderBy=modified_by")
        case .executorListErrorsAreServerErrors: return status("GET", "/executors?orderBy=name")
        case .emptyListUnchecked: return status("GET", "/executors?limit=0", as: Self.theOperator(in: "456"))
        case .negativeLimitBreaksOff: return status("GET", "/executions?limit=-1")
        case .emptyExecutorListIsShort: return call("GET", "/executors", as: Self.theOperator(in: "456")).text
        case .emptyPageIsNull: return call("GET", "/executions").text
        case .fiftyExecutionsAPage, .orderDirectionIgnored, .hourlyAnalytics:
            soundJob(["spec": "0 9 * * * *", "startDate": "2026-01-01T00:09:00Z"])
            try advance(by: "PT12H")
            switch quirk {
            case .fiftyExecutionsAPage:
                return "\(call("GET", "/executions").data["executions"]?.arrayValue?.count ?? 0)"
            case .hourlyAnalytics:
                let query = "startDate=2026-01-01&startTime=06:00"
                return "\(call("GET", "/executions/analytics?\(query)").data["points"]?.arrayValue?.count ?? 0)"
            default: return call("GET", "/executions?orderDirection=asc").data["executions"]?[0]?["id"]?.text ?? ""
            }
        case .monthsOfThirtyDays, .cleanupRetiresJobs:
            _ = call("PUT", "/accounts/123/feature", ["featureId": 4], as: Self.theOperator)
            if quirk == .cleanupRetiresJobs { change(["executionCount": 5000]) }
            let job = soundJob(quirk == .monthsOfThirtyDays ? ["spec": nil] : [:])
            try advance(by: "P30DT12H")
            _ = call("POST", "/executions/cleanup-old-logs", ["accountId": "123", "retentionMonths": 1])
            return "\(log(job).count) \(get(job)["status"]?.text ?? "")"

        // Prompts and AI settings
        case .promptLimitsAreServerErrors:
            return status("POST", "/ai/prompt", ["prompt": .string(String(repeating: "every day at 9 ", count: 12))])
        case .promptLimitsInBytes:
            let purpose = JSON.string(String(repeating: "\u{E9}", count: 20))
            return status("POST", "/ai/prompt", ["prompt": "remind me every day at 9", "purposes": [purpose]])
        case .promptSizesLast:
            let rows: [JSON] = (1...1000).map {
                ["id": .int($0), "accountId": 123, "prompt": "p", "status": "success"]
            }
            change([:], ["promptRequests": .array(rows)])
            return status("POST", "/ai/prompt", ["prompt": .string(String(repeating: "p", count: 161))])
        case .blankPromptsPass: return status("POST", "/ai/prompt", ["prompt": "   "])
        case .promptsCostNoToken:
            change(["tokens": 0])
            return status("POST", "/ai/prompt", ["prompt": "remind me every day at 9"])
        case .platformModelsCost:
            change([:], ["aiCredits": [["accountId": 123, "balance": 0]]])
            return status("POST", "/ai/prompt", ["prompt": "remind me every day at 9"])
        case .failedSchedulesCount:
            _ = call(
                "POST", "/ai/schedule", ["prompt": "remind me every day at 9", "createdBy": "t", "executorId": 99])
            return call("GET", "/ai/prompt-requests").data["total"]?.text ?? ""
        case .snakeCaseSettingsOnly:
            _ = call("PUT", "/ai/settings", ["openaiApiKey": "k"])
            return call("GET", "/ai/settings").data["openai_api_key"]?.text ?? ""
        case .settingsWithoutModel:
            _ = call("PUT", "/ai/settings", ["model": "gpt-4o"])
            return "\(call("GET", "/ai/settings").data["model"] == nil)"

        // Stored values
        case .datesKeepOffset: return get(soundJob(["startDate": "2026-01-01T10:00:00+01:00"])).text
        case .tiesByAscendingId:
            let job: JSON = ["projectId": 123, "timezone": "UTC", "spec": "@daily"]
            call("POST", "/jobs", [job, job])
            return call("GET", "/jobs").text
        case .projectsLoseAuthors: return call("GET", "/projects/123").text
        case .updateSkipsZeroValues: return update(soundJob(["retryMax": 2]), ["retryMax": 0]).text
        case .updateStoresReadOnlyFields: return update(soundJob(), ["createdBy": "other"]).text
        case .testJobsAreBare: return call("POST", "/executors/456/test-invoke").text
        case .tasksEchoJobs:
            let task = call("POST", "/jobs", [["projectId": 123, "timezone": "UTC", "spec": "@daily"]]).data
            return call("GET", "/async-tasks/\(task.stringValue ?? "")").text
        case .modelNamesKeepSpaces:
            call(
                "PUT", "/ai/settings",
                ["openai_api_key": "k", "active_models": [["provider": "openai", "model": "o3 "]]])
            return call("GET", "/ai/settings").text

        // Unchecked input
        case .zeroIsAValue: return "\(update(soundJob(), ["executorId": 0]).status)"
        case .updateChecksAdminScope:
            let key = call("POST", "/credentials", ["createdBy": "t", "scopes": ["write"]]).data
            let plain = Self.theOperator(in: "123") + [("X-Act-As-API-Key", key["apiKey"]?.stringValue ?? "")]
            return status(
                "PUT", "/credentials/\(key["id"]?.text ?? "")", ["modifiedBy": "t", "scopes": ["admin"]], as: plain)
        case .deletingTwiceSucceeds:
            return (1...2).map { _ in status("DELETE", "/executors/456", ["deletedBy": "t"]) }.joined()
        case .negativeRetriesAccepted: return accepts(["retryMax": -1])
        case .negativeOffsetsUnchecked: return status("GET", "/jobs?offset=-1")
        case .unknownAccountsUnchecked: return status("GET", "/projects", as: Self.theOperator(in: "99"))
        case .unknownFeaturesRemoved: return status("DELETE", "/accounts/123/feature", ["featureId": 99])
        case .trailingTextIgnored: return status("PUT", "/accounts/123", raw: #"{"name":"n"}}"#)
        case .anyPathIsRestored: return status("POST", "/cluster/restore", ["filePath": "../no-such-backup.db"])

        // Runs
        case .outcomesHaveNoIdentity, .runsAfterEndDate:
            let job = soundJob(["endDate": "2026-01-01T12:00:00Z"])
            return try fired("P3D") + "\(log(job))"
        case .finishingSetsDateModified:
            let job = soundJob(["spec": nil])
            return try fired("P1D") + get(job).text
        case .attemptsKeepTheirRequest, .finishedJobsAreRewritten:
            _ = control("PUT", "executors/456/outcomes", ["outcomes": [], "then": "failure"])
            let job = soundJob(["spec": nil, "retryMax": 2])
            try advance(by: "PT9H1S")
            call("DELETE", "/jobs/\(job)", ["deletedBy": "t"])
            try advance(by: "PT1M")
            return "\(log(job)) \(get(job).text)"
        case .quotaCheckedAfterAttempt, .featureThreeRequeuesJobs:
            change(["executionCount": 1])
            let job = soundJob()
            try advance(by: "P3D")
            call("PUT", "/accounts/123/feature", ["featureId": 3])
            return try fired("P1D") + "\(log(job))"
        case .testInvokeRetries:
            _ = control("PUT", "settings", ["deliveries": "live"])
            let body: JSON = ["job": ["retryMax": 1]]
            let request = HTTPRequest(
                method: "POST", path: "/api/v1/executors/456/test-invoke", headers: Self.key, body: body.serialized())
            guard case .webhook(let webhook) = world.handle(request, wall: wall) else { return "" }
            return "\(world.retry(webhook, calls: 1, took: .zero) != nil)"

        // Reports and backups
        case .reportedJobsStayActive, .reportTimesNeedOffset:
            let executor = localExecutor()
            let job = soundJob(["executorId": executor, "spec": nil])
            let row: JSON = [
                "jobId": .int(job), "uniqueId": "a", "state": 1, "lastExecutionTime": "2026-01-01T09:00:00",
            ]
            call("POST", "/local-executors/\(executor.text)/executions", [row])
            return "\(log(job)) \(get(job)["status"]?.text ?? "")"
        case .strictTimeWindows:
            let nurse: JSON = ["timezone": "UTC", "working_hours": ["start": "22:00", "end": "06:00"]]
            return call("POST", "/ai/suggestions/time", ["recipients": [nurse]]).data["suggestions"]?.text ?? ""
        case .restoreKeepsClock:
            call("POST", "/cluster/backup")
            try advance(by: "PT1H")
            call("POST", "/cluster/restore", ["filePath": "db-20260101-000000.db"])
            return control("GET", "clock").text
        case .backupsBelongToSystem:
            return status("GET", "/async-tasks/\(call("POST", "/cluster/backup").data["requestId"]?.stringValue ?? "")")

        // The cluster and the form of responses
        case .clusterFaultsAreServerErrors:
            return status("POST", "/cluster/promote-node?nodeId=9", as: Self.theOperator)
        case .unknownNodesRemoved: return status("POST", "/cluster/remove-node?nodeId=9", as: Self.theOperator)
        case .followersAnswerTwice:
            _ = control("PUT", "faults/follower")
            return call("DELETE", "/jobs/1", ["deletedBy": "t"]).text
        case .errorObjects: return call("GET", "/accounts/99", as: Self.theOperator).text
        case .doubleBody: return call("PUT", "/jobs/1").text
        case .zeroDates: return call("GET", "/jobs/\(soundJob())").text
        case .patchNeedsTrigger, .schedulerNeverRecovers, .endlessCronSearch, .unusualClockChanges,
            .finishedJobsCrashServer, .reportsCrashServer, .runningJobsAreRequeued:
            return ""
        case .newExecutorsAreTrimmed:
            return status("POST", "/local-executors", ["name": " ", "command": "true", "createdBy": "t"])
        case .platformIsBedrock, .promptSearchIgnoresCase:
            call("POST", "/ai/prompt", ["prompt": "Remind me every day at 9am"])
            let query = quirk == .platformIsBedrock ? "provider=bedrock" : "search=9AM"
            return call("GET", "/ai/prompt-requests?\(query)").data["total"]?.text ?? ""
        case .newJobsAreUnlisted: return accepts([:]) + (call("GET", "/jobs").data["total"]?.text ?? "")
        case .updateReplacesJob:
            return status("PUT", "/jobs/\(soundJob())", ["projectId": 123, "modifiedBy": "t", "status": "inactive"])
        case .zeroLimitRefused: return status("GET", "/executions?limit=0")
        case .noAllowHeader: return "\(call("PATCH", "/jobs").headers.contains { $0.name == "Allow" })"
        }
    }
}
