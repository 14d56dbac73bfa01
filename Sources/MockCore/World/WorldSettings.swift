import WireJSON

/// The settings that override the options a world was created with. They are kept in the store, so that the database
/// file and snapshots include them.
enum WorldSettings {
    private enum Key: String {
        case applied = "settings"
        case seed = "seed_settings"
        case changes = "changed_settings"
    }

    static func stored(_ db: Database, _ engine: Engine) throws -> StoredSettings {
        func read(_ key: Key, otherwise: JSON = [:]) throws -> JSON {
            try engine.value(key.rawValue, db).map { try JSON.parse($0) } ?? otherwise
        }
        let applied = try read(.applied)
        // A database from before 0.5.0 has no sources. All its settings count as changes, so that none is lost.
        return try StoredSettings(applied: applied, seed: read(.seed), changes: read(.changes, otherwise: applied))
    }

    /// Merges a change into the stored settings.
    static func keep(_ change: ControlValues, of world: World, _ db: Database) throws {
        try update(world, db) { $0.change(change.json) }
    }

    /// Stores the settings of a seed that is being loaded, in their order of precedence.
    static func keep(ofSeed seed: JSON, of world: World, _ db: Database) throws {
        try update(world, db) { $0 = world.options.layers.resolve(seed: seed, changed: $0.changes) }
    }

    /// Applies the command line of a restart. Only its quota and its webhook timeout replace a change.
    static func applyCommandLine(of world: World, _ db: Database) throws {
        let all = world.options.settingsJSON.objectValue ?? [:]
        let limits = JSON.object(JSONObject(all.filter { ["executionQuota", "webhookTimeout"].contains($0.key) }))
        try update(world, db) { settings in
            settings.changes = SettingsLayers.removing(limits, from: settings.changes)
            settings.resolve(commandLine: SettingsLayers.resolve([world.options.chosenSettings, limits]))
        }
        try world.useSettings(db)
    }

    private static func update(_ world: World, _ db: Database, _ change: (inout StoredSettings) -> Void) throws {
        let old = try stored(db, world.engine)
        var new = old
        change(&new)
        guard new != old else { return }
        for (key, value) in [(Key.applied, new.applied), (.seed, new.seed), (.changes, new.changes)] {
            try world.engine.keep(key.rawValue, value.text, db)
        }
    }
}

extension World {
    /// The path prefix under which the server offers this world's Flask-APScheduler API.
    package var flaskPrefix: String { flask.settings.prefix }

    /// The options of the world that a state document is read into.
    ///
    /// - Parameter overrides: Settings, as JSON text, that take precedence over the document's.
    func optionsForLoading(overrides: String?) throws(ControlError) -> WorldOptions {
        var loading = options
        loading.layers = SettingsLayers()
        if let overrides {
            guard let json = try? JSON.parse(overrides) else {
                throw .body("the parameter settings is not JSON", hint: "for example {\"profile\":\"server\"}")
            }
            let values = try ControlDocument.builtIn.read(json, as: "Settings", at: "settings")
            _ = try options.changed(by: values)
            loading.layers.overrides = values.json
        }
        do {
            loading.layers.inherited = try engine.store.access { db in try WorldSettings.stored(db, engine) }
        } catch {
            throw .ours(error)
        }
        return loading
    }

    /// Applies the options to both APIs. The caller must replan the jobs if the quirks have changed.
    func use(_ options: WorldOptions) {
        shared.differences.use(options)
        scheduler0.use(options)
        (flask.zone, flask.login, flask.settings) = (options.flaskTimezone, options.flaskAuth, options.flask)
    }

    /// Applies the world's options, overridden by the stored settings.
    func useSettings(_ db: Database) throws {
        let settings = try WorldSettings.stored(db, engine).applied
        use(try options.changed(by: ControlValues(settings)))
    }
}
