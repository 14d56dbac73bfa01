extension World {
    /// Why runs of this world end without a webhook, for the report of a failed test.
    package var unsentWebhookNotices: [String] {
        let scripts = engine.readForHint("the scripted outcomes", OutcomeScript.endless) ?? []
        let scripted = scripts.map { script in
            "executor \(script.executor) has scripted outcomes, and after them every run is a \(script.then); "
                + "with then=\"live\" its webhooks resume"
        }
        let muted = shared.muted.haveRun.sorted().map { job in
            "job \(job) was copied into this world and fell due during the test's set-up"
        }
        let simulated = scheduler0.options.deliveries == .simulated ? ["the setting deliveries is simulated"] : []
        let ofAPIs = engine.readForHint("the notices about webhooks") { db in
            try apis.flatMap { try $0.unsentWebhookNotices(db) }
        }
        return simulated + scripted + muted + (ofAPIs ?? [])
    }
}
