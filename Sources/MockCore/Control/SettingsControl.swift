import WireJSON

/// Handles `/settings`, the options that can change while a world runs. Documented: product decisions, section 5.
package struct SettingsControl {
    package static func getSettings(_ request: ControlRequest) -> HTTPResponse {
        ControlResponse.json(SettingsControl(world: request.world).json)
    }

    package static func getLogin(_ request: ControlRequest) throws -> HTTPResponse {
        let key = request.parameters.text("apiKey")
        return ControlResponse.json(
            try request.access { db in try SeedLogin(api: request.scheduler0, db: db).json(key: key) })
    }

    package static func getQuota(_ request: ControlRequest) throws -> HTTPResponse {
        ControlResponse.json(
            try request.access { db in try QuotaStops(api: request.scheduler0, db: db).overview() })
    }

    package static func setSettings(_ request: ControlRequest) throws -> HTTPResponse {
        let control = SettingsControl(world: request.world)
        try control.change(request.body)
        return ControlResponse.json(control.json)
    }

    let world: World

    private var api: Scheduler0 { world.scheduler0 }

    private var json: JSON { api.options.settingsJSON }

    /// Changes only the given settings. It fails if a stored job's spec would be invalid under the new quirks.
    private func change(_ change: ControlValues) throws {
        guard change.text("flaskPrefix")?.split(separator: "/").first != "__admin" else {
            throw ControlError.body("flaskPrefix would hide the control API", hint: "use a path such as /api/scheduler")
        }
        let before = api.options
        let isUntouched = world.isUntouched
        try world.use(before.changed(by: change))
        do {
            try world.engine.store.access { db in
                try world.engine.transaction(db) {
                    try api.checkSpecs(formerQuirks: before.chosenQuirks, db)
                    if api.quirks != before.chosenQuirks { try Planner(api: api, db: db).planAgain() }
                    if change.has("executionQuota") { try Quota(api: api, db: db).applySetting() }
                    try world.releaseHeldJobs(db)
                    try WorldSettings.keep(change, of: world, db)
                }
            }
        } catch {
            world.use(before)
            throw error
        }
        world.engine.agenda.forgetAll()
        // A change of settings does not count as use of the world, so setting its clock still reloads the seed.
        if isUntouched { world.noteSeeded() }
    }
}

extension World {
    /// Which jobs the execution quota has stopped, in one sentence; nil if none.
    package var quotaNotice: String? {
        engine.readForHint("the jobs that the quota stopped") { db in try QuotaStops(api: scheduler0, db: db).message()
        }
    }
}
