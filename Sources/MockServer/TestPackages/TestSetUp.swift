import CivilTime
import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// What `PUT /__admin/test` asks for, resolved from the test's options and those of its run.
struct TestSetUp: Sendable {
    private static let defaultStart: JSON = "2026-01-01T00:00:00Z"
    private static let settingNames = [
        "profile", "quirks", "apiLevel", "deliveries", "executionQuota", "webhookTimeout", "leaseTtl",
        "flaskPrefix", "flaskTimezone", "flaskAuth", "flaskJobDefaults", "flaskJobStores", "flaskExecutors",
    ]

    let environment: TestEnvironment
    private(set) var strictMode: StrictMode
    /// The settings that override those of the test's seed.
    let settings: JSON
    /// The settings that the test's seed may change.
    private(set) var defaults: JSON
    /// Nil leaves the clock as the server's options have set it.
    private(set) var clock: JSON?
    /// Whether a sweep may replace the date.
    private(set) var clockIsDefault: Bool
    /// The variant that the test always runs under.
    let variant: Variant?
    /// The calls that switch the faults and the variant on. They come after the test's seed, which would undo them.
    private(set) var lastCalls: [ControlCall] = []
    private(set) var warnings: [String]
    /// The faults among the options. Many tests may share them, so they need not take effect.
    let optionalFaults: [String]
    /// Whether the end of the test returns its report.
    private(set) var wantsReport = false
    /// Whether the test's process has the world's time.
    let sharesClock: Bool
    private let isCounted: Bool

    /// Whether the test is told of set-up that never took effect.
    var expectsEffects: Bool { isCounted && !strictMode.acceptedDifferences.contains(UnusedNote.name) }

    init(_ body: ControlValues) throws {
        let options = body.json["options"] ?? [:]
        environment = try TestEnvironment(body)
        warnings = environment.warnings
        strictMode = try StrictMode(options: options, environment)
        variant = try Self.variant(in: options)
        let own = JSONObject((options.objectValue ?? [:]).filter { Self.settingNames.contains($0.key) })
        let layers: [JSON] = try environment.settings() + body.list("settings").map(\.json)
        settings = SettingsLayers.resolve(layers + [.object(own)])
        defaults = body.json["defaults"] ?? [:]
        clock = body.json["clock"]
        clockIsDefault = body.flag("clockIsDefault")
        optionalFaults = options["faults"]?.objectValue?.keys ?? []
        sharesClock = options["syncTime"] == true
        isCounted = body.flag("counted")

        strictMode.acceptedDifferences += body.json.strings("acceptDifferences")
        if !isCounted { strictMode.rules = [] }
        wantsReport = body.flag("report") || strictMode.rules.contains { $0 != .standard }
        // A client that sends no `options` chooses its own defaults.
        guard body.has("options") else { return }
        let level = environment.exec?["apiLevel"]?.stringValue ?? "1.2"
        defaults = SettingsLayers.resolve([["apiLevel": .string(level), "forTests": true], defaults])
        if clock == nil { chooseClock(options, under: try variant ?? Self.variant(in: body.json["sweep"] ?? [:])) }
        checkAcceptedCauses(options.strings("accept"))
        lastCalls = try Self.calls(
            standing: environment.faults(), faults: options["faults"]?.objectValue ?? [:], variant: variant)
    }

    private mutating func chooseClock(_ options: JSON, under variant: Variant?) {
        let mode = options["clock"] ?? "frozen"
        var now = options["now"]
        if let start = variant?.startDate { now = .string(start.rfc3339()) }
        if mode == "real" {
            if options["now"] != nil { warnings.append("the option now is ignored: the clock is real") }
            clock = ["mode": mode]
        } else if let now {
            clock = ["mode": mode, "now": now]
        } else if environment.exec?["clock"] != true {
            clock = ["mode": mode, "now": Self.defaultStart]
            clockIsDefault = true
        } else if options["clock"] != nil {
            clock = ["mode": mode]
        }
    }

    /// Warns of a misspelt cause. It matters only in a sweep, but the user should learn of it before running one.
    private mutating func checkAcceptedCauses(_ causes: [String]) {
        guard !causes.isEmpty else { return }
        do { try FaultCatalogue.builtIn.validate(accepted: causes) } catch { warnings.append("\(error)") }
    }

    private static func variant(in options: JSON) throws(ControlError) -> Variant? {
        do {
            let id = options.plainText("variant")
            return id.isEmpty ? nil : try Variant(id: id, .builtIn)
        } catch {
            throw ControlError(status: 400, error: "\(error)", hint: "see docs/reference/sweep.md")
        }
    }

    private static func calls(standing: [String], faults: JSONObject, variant: Variant?) throws -> [ControlCall] {
        let document = try ControlDocument.builtIn
        var calls = try faults.map { name, parameters in
            let path = "/faults/\(PercentEncoding.segment(name))"
            return try document.read(HTTPRequest(method: "PUT", path: path, body: parameters.serialized()))
        }
        if !standing.isEmpty {
            let body: JSON = ["standing": .array(standing.map(JSON.string))]
            calls.append(try document.call("POST", "/faults", validBody: body))
        }
        if let variant { calls.append(try document.call("PUT", "/sweep", validBody: ["variant": .string(variant.id)])) }
        return calls
    }
}
