/// All stories, in the order in which they are told unless a seed says otherwise.
enum Stories {
    static let all: [Story] =
        [
            FreshnessStory.story,
            HealthStory.story, RoutingStory.story, AuthenticationStory.story, ActingAsStory.story, ScopeStory.story,
            AccountHeaderStory.story, PathIDStory.story, BodyStory.story, BrowserStory.story, WireLimitStory.story,
            PagingStory.story, CredentialStory.story, ProjectStory.story, ExecutorStory.story, InvocationStory.story,
            JobStory.story, ConsistencyStory.story, JobRuleStory.story, BatchStory.story, LocalExecutorStory.story,
            ExecutionStory.story,
            AccountStory.story, FeatureStory.story, AISettingsStory.story, PromptStory.story, PromptLogStory.story,
            ScheduleStory.story, SuggestionStory.story, SendTimeStory.story, IsolationStory.story,
            DeterminismStory.story, ClusterStory.story, BackupStory.story, RotationStory.story, ClusterStateStory.story,
            QuotaStory.story,
        ]

    /// The stories asked for. The first one stays first whatever the seed: the others build on what it tells.
    static func chosen(by options: SuiteOptions) throws(CouldNotRun) -> [Story] {
        for wanted in options.only + options.except where !all.contains(where: { $0.name.hasPrefix(wanted) }) {
            throw CouldNotRun("unknown scenario \"\(wanted)\"; --list names them all")
        }
        var stories = all.filter { story in
            (options.only.isEmpty || options.only.contains { story.name.hasPrefix($0) })
                && !options.except.contains { story.name.hasPrefix($0) }
        }
        guard !stories.isEmpty else { throw CouldNotRun("--only and --except select no scenario") }
        guard options.seed != 0 else { return stories }
        let first = stories.removeFirst()
        var generator = SeededGenerator(seed: options.seed, for: "order")
        stories.shuffle(using: &generator)
        return [first] + stories
    }
}
