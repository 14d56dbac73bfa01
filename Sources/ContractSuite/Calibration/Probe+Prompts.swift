import ContractReport
import WireJSON

/// Probes of AI settings, prompts and send times.
extension Probe {
    static let prompts: [Probe] = [
        Probe("strict-time-windows") { server in
            let nurse: JSON = ["timezone": "UTC", "working_hours": ["start": "22:00", "end": "06:00"]]
            let search: JSON = ["recipients": [nurse], "constraints": ["working_hours_only": true]]
            let response = try await server.send("POST", "/ai/suggestions/time", search)
            try response.required(200)
            let times = response.data["suggestions"]?.arrayValue
            return Result(
                present: times?.isEmpty == true, absent: times?.isEmpty == false,
                "working hours across midnight get \(times?.count ?? 0) send times")
        },
        Probe("settings-without-model") { server in
            let settings = try await server.read("/ai/settings")
            let count = ["provider", "model"].count { !settings.field($0).isNull }
            return Result(
                present: count == 0 && settings["account_id"] != nil, absent: count == 2,
                "AI settings have \(count) of the top-level fields provider and model")
        },
        Probe("snake-case-settings-only") { server in
            try server.needs(server.test.callers.ownsHome, SkipReason.noOwnAccount)
            var regions: [String] = []
            // The last request clears the region again.
            for body in [["bedrock_region": "eu-west-1"], ["bedrockRegion": "eu-west-2"], [:]] as [JSON] {
                try await server.send("PUT", "/ai/settings", body).required(200)
                regions.append(try await server.read("/ai/settings")["bedrock_region"]?.stringValue ?? "")
            }
            return Result(
                present: regions[0] == "eu-west-1" && ["", "eu-west-1"].contains(regions[1]),
                absent: regions[1] == "eu-west-2", "bedrockRegion eu-west-2 is read back as \"\(regions[1])\"")
        },
        Probe("prompt-limits-are-server-errors") { server in
            try await server.prompt(["prompt": .string(String(repeating: "x", count: 200))])
                .decides("a prompt of 200 characters", present: .error(500, "160"), absent: .error(400, "160"))
        }
        .explains(
            row: 38, "a prompt beyond the limits is a 500",
            ["161 characters", "six *", "a long *"].map {
                .init("prompts: \($0) at * is refused", .status(400, found: 500))
            }),
        Probe("prompt-limits-in-bytes") { server in
            // The request exceeds a limit with or without the quirk. The error message says which one.
            let response = try await server.prompt([
                "prompt": .string(String(repeating: "é", count: 100)), "channels": ["a", "b", "c", "d", "e", "f"],
            ])
            return Result(
                present: [400, 500].contains { response.matches(.error($0, "160")) },
                absent: [400, 500].contains { response.matches(.error($0, "channels")) },
                "a prompt of 100 two-byte characters and six channels returns \(response.summary)")
        },
        Probe("blank-prompts-pass") { server in
            try await server.prompt(["prompt": "  "])
                .decides("a blank prompt", present: .error(500, "prompt"), absent: .error(400, "prompt"))
        }
        .explains(
            row: 97, "a blank prompt is a 500",
            [
                .init("prompts: a blank prompt at * is refused", .status(400, found: 500))

            ]),
        Probe("prompts-cost-no-token") { server in
            try server.needs(.usersCredit)
            let path = "/accounts/\(server.test.home.account)/tokens"
            let before = try await server.test.raw("GET", path).data["tokens"]?.intValue
            let data = try await server.prompt(["prompt": .string(PromptScenario.sentence)]).required(200)
            server.promptLevel = data.arrayValue != nil ? "1.0" : data["providers"] != nil ? "1.2" : nil
            guard let after = try await server.read(path)["tokens"]?.intValue, let before else {
                return Result(.unrecognized, "the account's tokens cannot be read")
            }
            return Result(
                present: after == before, absent: after &+ 1 == before, "a prompt leaves \(after) of \(before) tokens")
        }
        .explains(
            row: 39, "prompts cost no tokens of the account",
            [
                .init("prompts: an answered prompt costs one token", .value("tokens", found: "0")),
                .init("prompts: without tokens there is no answer at *", .status(402, found: 200)),
                .init("schedule: without tokens nothing is scheduled", .accepted(insteadOf: 402)),
            ]),
        Probe("failed-schedules-count") { server in
            try server.needs(.usersCredit)
            try server.needs(server.test.callers.ownsHome, SkipReason.noOwnAccount)
            let before = try await server.read("/ai/prompt-requests?limit=1")["total"]?.intValue
            let request: JSON = [
                "prompt": .string(PromptScenario.sentence), "createdBy": server.author,
                "projectId": try await server.projectID(), "executorId": .int(RowID.unknown),
            ]
            try await server.send("POST", "/ai/schedule", request).required(404)
            guard let after = try await server.read("/ai/prompt-requests?limit=1")["total"]?.intValue, let before else {
                return Result(.unrecognized, "the prompt log has no total")
            }
            return Result(
                present: after > before, absent: after == before,
                "a failed schedule takes the prompt log from \(before) to \(after) entries")
        },
    ]
}

extension Prober {

    /// Sends a prompt to the older path, where the response shows the API level, or else to the current one.
    fileprivate func prompt(_ body: JSON) async throws -> RawResponse {
        // Even an invalid prompt counts, since a server of another version may accept it.
        try needs(.usersCredit)
        let old = try await test.recorder.ifRouted {
            let response = try await send("POST", "/prompt", body)
            try needs(response.status != 404, "POST /prompt returns \(response.summary)")
            return response
        }
        if let old { return old }
        return try await send("POST", "/ai/prompt", body)
    }
}
