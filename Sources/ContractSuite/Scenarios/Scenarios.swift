/// All scenarios, in the order in which they run by default.
enum Scenarios {
    static let all: [Scenario] =
        [
            FreshnessScenario.scenario,
            HealthScenario.scenario, RoutingScenario.scenario, AuthenticationScenario.scenario,
            ActingAsScenario.scenario, ScopeScenario.scenario,
            AccountHeaderScenario.scenario, PathIDScenario.scenario, BodyScenario.scenario, BrowserScenario.scenario,
            WireLimitScenario.scenario,
            PagingScenario.scenario, CredentialScenario.scenario, ProjectScenario.scenario, ExecutorScenario.scenario,
            InvocationScenario.scenario,
            JobScenario.scenario, ConsistencyScenario.scenario, JobRuleScenario.scenario, BatchScenario.scenario,
            LocalExecutorScenario.scenario,
            ExecutionScenario.scenario,
            AccountScenario.scenario, FeatureScenario.scenario, AISettingsScenario.scenario, PromptScenario.scenario,
            PromptLogScenario.scenario,
            ScheduleScenario.scenario, SuggestionScenario.scenario, SendTimeScenario.scenario,
            IsolationScenario.scenario, SideEffectScenario.scenario, UnknownFieldScenario.scenario,
            DeterminismScenario.scenario, RunScenario.scenario.runningJobs,
            WebhookScenario.scenario.runningJobs,
            ClusterScenario.scenario, BackupScenario.scenario, RotationScenario.scenario,
            ClusterStateScenario.scenario,
            QuotaScenario.scenario,
        ]

    /// Whether a scenario creates jobs, or the probes that it needs do.
    static func createsJobs(_ scenario: Scenario) -> Bool { !withoutJobs.contains(scenario.name) }

    /// Whether a scenario has checks that need a job.
    static func needsJobs(_ scenario: Scenario) -> Bool {
        createsJobs(scenario) && !["prompts", "cluster-states", "quotas"].contains(scenario.name)
    }

    private static let withoutJobs: Set = [
        "freshness", "health", "routing", "authentication", "acting-as", "scopes", "account-header", "path-ids",
        "browsers", "wire-limits", "credentials", "executors", "test-invoke", "accounts", "ai-settings", "prompt-log",
        "suggestions", "send-times", "determinism", "cluster", "backups", "rotation",
    ]

    /// Returns the selected scenarios. `freshness` stays first with any seed, because the others depend on its result.
    static func chosen(by options: SuiteOptions) throws(CouldNotRun) -> [Scenario] {
        for wanted in options.only + options.except where !all.contains(where: { $0.name.hasPrefix(wanted) }) {
            throw CouldNotRun("unknown scenario \"\(wanted)\"; --list names them all")
        }
        var scenarios = all.filter { options.selects($0.name) }
        guard !scenarios.isEmpty else { throw CouldNotRun("--only and --except select no scenario") }
        guard options.seed != 0 else { return scenarios }
        let first = scenarios.removeFirst()
        var generator = SeededGenerator(seed: options.seed, for: "order")
        scenarios.shuffle(using: &generator)
        return [first] + scenarios
    }
}
