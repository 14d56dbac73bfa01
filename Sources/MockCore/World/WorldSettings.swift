import WireJSON

/// The settings that override the options a world was created with. They are kept in the store, so that the database
/// file and snapshots include them.
enum WorldSettings {
    private static let name = "settings"

    static func stored(_ db: Database, _ engine: Engine) throws -> JSON {
        try engine.value(name, db).map { try JSON.parse($0) } ?? [:]
    }

    /// Merges a change into the stored settings.
    static func keep(_ change: ControlValues, of world: World, _ db: Database) throws {
        try world.engine.keep(name, SettingsLayers.resolve([try stored(db, world.engine), change.json]).text, db)
    }

    /// Lets the world's options decide one setting again.
    static func forget(_ setting: String, of world: World, _ db: Database) throws {
        var settings = try stored(db, world.engine).objectValue ?? [:]
        settings[setting] = .none
        try world.engine.keep(name, JSON.object(settings).text, db)
        try world.useSettings(db)
    }

    /// Stores the settings of a seed that is being loaded, in their order of precedence.
    static func keep(ofSeed seed: JSON, of world: World, _ db: Database) throws {
        let all = world.options.layers.resolve(seed: seed, changed: try stored(db, world.engine))
        if all != [:] { try world.engine.keep(name, all.text, db) }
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
        shared.quirks = options.chosenQuirks
        scheduler0.use(options)
        shared.differences.switches = options.quirks
        (flask.zone, flask.login, flask.settings) = (options.flaskTimezone, options.flaskAuth, options.flask)
    }

    /// Applies the world's options, overridden by the stored settings.
    func useSettings(_ db: Database) throws {
        let settings = try WorldSettings.stored(db, engine)
        use(try options.changed(by: ControlValues(settings)))
    }
}
