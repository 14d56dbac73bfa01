import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks the creation of jobs from a prompt in one request. Read in source: server-behaviour 10.3.
enum ScheduleScenario {
    static let scenario = Scenario("schedule", "create jobs from a prompt in one request") { test async throws(Stop) in
        guard test.callers.accounts != nil else {
            return test.skip("a sentence becomes jobs", "scheduleFromPrompt", because: SkipReason.noOwnAccount)
        }
        guard let party = try await test.emptyAccount(for: .schedules, tokens: 100) else { return }
        // A schedule adds a queue row and no task.
        let lead = QueueLead(test)
        try await test.check("scheduling in an account without executors is a 409", "scheduleFromPrompt") {
            await lead.lower()
            try await test.refused(409, "executor") { () throws(Scheduler0Error) in
                try await party.client.scheduleFromPrompt(request(test))
            }
        }
        if lead.isIncurable == true {
            test.skip("a sentence becomes jobs", "scheduleFromPrompt", because: SkipReason.incurableLead)
        } else {
            try await success(party, lead, test)
        }
        try await refusals(party, lead, test)
    }

    private static func request(_ test: TestContext) -> ScheduleRequest {
        ScheduleRequest(
            prompt: PromptScenario.sentence, createdBy: test.author, timezone: "Europe/Berlin",
            project: ScheduleProject(name: test.unique(), description: "from a sentence"))
    }

    private static func success(_ party: Caller, _ lead: QueueLead, _ test: TestContext) async throws(Stop) {
        let client = party.client
        let first = try await test.check(
            "scheduling creates the project and a job for the only executor", "scheduleFromPrompt"
        ) {
            let executor = try await client.registerLocalExecutor(
                LocalExecutorCreate(name: test.unique(), command: "true", createdBy: test.author))
            let asked = request(test)
            await lead.lower()
            let result = try await client.scheduleFromPrompt(asked)
            test.expectField(result.executorMatchedBy, "only", "executorMatchedBy")
            test.expectField(result.executor?.id, executor.id, "the executor")
            test.expectField(result.projectCreated, true, "projectCreated")
            test.expectField(result.project?.name, asked.project?.name, "the name of the project")
            let job = try test.require(result.jobs.first, "a job")
            let read = try await client.getJob(job.id)
            test.expectField(read.spec, "0 7 * * *", "the spec")
            test.expectField(read.projectID, result.project?.id ?? 0, "the project of the job")
            test.expectField(read.executorID, executor.id, "the executor of the job")
            await lead.lower()
            let again = try await client.scheduleFromPrompt(asked)
            try test.expectEqual(again.projectCreated, false, "projectCreated the second time:")
            try test.expectEqual(again.project?.id, result.project?.id, "the same project:")
            return read
        }
        if let first { try await inputs(first, party, lead, test) }
        try await test.check("a pinned executor is taken, unless it is unknown", "scheduleFromPrompt") {
            let second = try await client.registerLocalExecutor(
                LocalExecutorCreate(name: test.unique(), command: "true", createdBy: test.author))
            var asked = request(test)
            asked.executorID = second.id
            await lead.lower()
            let result = try await client.scheduleFromPrompt(asked)
            try test.expectEqual(result.executorMatchedBy, "pinned", "executorMatchedBy")
            try test.expectEqual(result.executor?.id, second.id, "the executor")
            asked.executorID = RowID.unknown
            await lead.lower()
            try await test.refused(404, "999999999") { () throws(Scheduler0Error) in
                try await client.scheduleFromPrompt(asked)
            }
        }
    }

    private static func inputs(_ first: Job, _ party: Caller, _ lead: QueueLead, _ test: TestContext) async throws(Stop)
    {
        try await test.check(
            "a schedule stores its timezone, its author and the project's description", "scheduleFromPrompt"
        ) {
            test.expectField(first.timezone, "Europe/Berlin", "timezone")
            test.expectField(first.createdBy, test.author, "createdBy")
            try test.expectEqual(
                await party.client.getProject(first.projectID).description, "from a sentence", "description")
        }
        var asked = request(test)
        asked.executorID = first.executorID
        asked.projectID = first.projectID
        try await test.check("a schedule goes into the project that projectId names", "scheduleFromPrompt") {
            await lead.lower()
            try test.expectEqual(
                await party.client.scheduleFromPrompt(asked).jobs.first?.projectID, first.projectID, "projectId")
        }
        for kind in ["project", "executor"] {
            try await test.check("a schedule cannot use another account's \(kind)", "scheduleFromPrompt") {
                let foreign = try await JobFixture(test)
                var asked = asked
                if kind == "project" { asked.projectID = foreign.project } else { asked.executorID = foreign.executor }
                await lead.lower()
                do {
                    _ = try await party.client.scheduleFromPrompt(asked)
                } catch Scheduler0Error.refused(let refusal) where [400, 403, 404].contains(refusal.status) {
                    return
                }
                throw Mismatch(expected: "an error for another account's ID", found: "201", about: .ownRows)
            }
        }
    }

    private static func refusals(_ party: Caller, _ lead: QueueLead, _ test: TestContext) async throws(Stop) {
        guard
            let executor = try await test.check(
                "a local executor can be registered", "registerLocalExecutor",
                {
                    try await test.localExecutor(of: party.client)
                })
        else { return }
        var refused = await RefusedPrompts("scheduleFromPrompt", in: party.account, test)
        for (title, status, body, word) in [
            ("without createdBy", 400, ["prompt": .string(PromptScenario.sentence)], "createdBy"),
            ("without prompt", 400, ["createdBy": .string(test.author)], "prompt"),
            (
                "in an unknown timezone", 400,
                ["prompt": "daily", "createdBy": .string(test.author), "timezone": "Mars/Olympus"], "Mars"
            ),
            (
                "from a question", 422,
                ["prompt": .string(PromptScenario.question), "createdBy": .string(test.author)], ""
            ),
            ("from a number", 422, ["prompt": 7, "createdBy": .string(test.author)], "prompt"),
        ] as [(String, Int, JSON, String)] {
            try await refused.check("a schedule \(title) is refused") {
                // The request names a valid executor, so that only the field under test is wrong.
                var body = body.objectValue ?? [:]
                body["executorId"] = .int(executor)
                body["project"] = ["name": .string(test.unique())]
                await lead.lower()
                let answer = try await test.raw("POST", "/ai/schedule", .object(body), as: .client(party.client))
                try test.expect(answer, status: status, word)
            }
        }
        try await refused.checkLateCost()
        // The real server needs no token, and so would accept this request.
        guard lead.isIncurable != true, let poor = try await test.emptyAccount(for: .poor) else { return }
        try await test.check("without tokens nothing is scheduled", "scheduleFromPrompt") {
            _ = try await test.localExecutor(of: poor.client)
            await lead.lower()
            try await test.refused(402, "credits") { () throws(Scheduler0Error) in
                try await poor.client.scheduleFromPrompt(request(test))
            }
        }
    }
}
