import ContractReport
import WireJSON

extension Remote {
    /// A row of `GET worlds`.
    struct World: ResponseValue {
        let name: String

        init(from field: ResponseField) throws {
            name = try field.required("name")
        }
    }

    struct Clock: ResponseValue, CustomStringConvertible {
        let json: JSON
        let mode: String
        let now: Time
        let rate: Int64?
        let nextDue: Time?

        init(from field: ResponseField) throws {
            json = field.json
            mode = try field.required("mode")
            now = try field.required("now")
            rate = try field.optional("rate")
            nextDue = try field.optional("nextDue")
        }

        var isFrozen: Bool { mode == "frozen" }

        var description: String {
            guard mode == "ticking", let rate else { return "\(now) (\(mode))" }
            return rate == 1 ? "\(now) (running)" : "\(now) (\(mode) at \(rate)x)"
        }
    }

    /// The response of `GET clock/history`.
    struct ClockHistory: ResponseValue {
        let canUndo: Bool
        let canRedo: Bool
        /// Whether the next undo takes back a reset.
        let endsWithReset: Bool
        /// The time to which `undo --all` would return.
        let firstTime: Time?

        init(from field: ResponseField) throws {
            canUndo = try field.optional("undo", as: Time.self) != nil
            canRedo = try field.optional("redo", as: Time.self) != nil
            endsWithReset = try field.optional("reset") ?? false
            firstTime = try field.optional("undoAll")
        }
    }

    /// The response of `POST clock/undo` and `POST clock/redo`.
    struct Undo: ResponseValue {
        let json: JSON
        let clock: Clock
        let discarded: [String]
        let takenBack: [String]
        let wasReset: Bool

        init(from field: ResponseField) throws {
            json = field.json
            clock = try field.required("clock")
            discarded = try field.required("discarded")
            takenBack = try field.optional("takenBack") ?? []
            wasReset = try field.optional("reset") ?? false
        }
    }

    struct Login: ResponseValue {
        let json: JSON
        let accountID: Int64?
        let apiKey: String?
        let apiSecret: String?

        init(from field: ResponseField) throws {
            json = field.json
            accountID = try field.optional("accountId")
            apiKey = try field.optional("apiKey")
            apiSecret = try field.optional("apiSecret")
        }
    }

    struct Settings: ResponseValue {
        let json: JSON
        let profile: String
        let apiLevel: String
        /// The server lists only the Flask-APScheduler settings that differ from their defaults.
        let flask: [(key: String, value: JSON)]

        init(from field: ResponseField) throws {
            json = field.json
            profile = try field.required("profile")
            apiLevel = try field.required("apiLevel")
            flask = try field.object().members.filter { $0.key.hasPrefix("flask") }
        }
    }

    struct Quota: ResponseValue {
        let json: JSON
        let isUnlimited: Bool
        let stoppedJobs: Int64
        /// Says which jobs the quota has stopped, if any.
        let message: String?
        let accounts: [AccountQuota]

        init(from field: ResponseField) throws {
            json = field.json
            isUnlimited = try field.required("executionQuota", as: JSON.self) == "unlimited"
            stoppedJobs = try field.required("stoppedJobs")
            message = try field.optional("message")
            accounts = try field.required("accounts")
        }
    }

    struct AccountQuota: ResponseValue {
        let accountID: Int64
        /// This is nil if the account has no limit.
        let remaining: Int64?

        init(from field: ResponseField) throws {
            accountID = try field.required("accountId")
            remaining = try field.optional("remaining")
        }
    }

    /// The response of `POST seed/reload`.
    struct SeedReload: ResponseValue {
        let seedFile: String?
        let isReloaded: Bool
        let message: String
        let warnings: [String]

        init(from field: ResponseField) throws {
            seedFile = try field.optional("seedFile")
            isReloaded = try field.required("reloaded")
            message = try field.required("message")
            warnings = try field.required("warnings")
        }
    }

    /// The response of `GET faults`.
    struct FaultList: ResponseValue {
        let json: JSON
        let faults: [Fault]

        init(from field: ResponseField) throws {
            json = field.json
            faults = try field.required("faults")
        }

        /// The name and parameters of each fault that can still apply.
        var descriptions: [String] { faults.filter { $0.timesLeft != 0 }.map(\.description) }
    }

    struct Fault: ResponseValue {
        let json: JSON
        let name: String
        let timesLeft: Int64?
        /// How long the fault lasts, if that was given as a string.
        let duration: String?
        let parameters: [(key: String, value: JSON)]

        init(from field: ResponseField) throws {
            json = field.json
            name = try field.required("name")
            timesLeft = try field.optional("left")
            duration = try field.optional("for", as: JSON.self)?.stringValue
            parameters = try field.object().members.filter { !Self.bookkeeping.contains($0.key) }
        }

        var description: String {
            let given = parameters.filter { !$0.value.printable.isEmpty }.map { "\($0.key)=\($0.value.printable)" }
            return SecretMask.masked(texts: [name] + given).joined(separator: " ")
        }

        private static let bookkeeping = ["name", "fault", "since", "matched", "applied", "left"]
    }
}
