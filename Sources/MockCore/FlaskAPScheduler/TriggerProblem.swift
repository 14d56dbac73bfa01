import APSchedulerTriggers

/// An error in a trigger's parameters, with the library's or Python's own message and a plainer one for the log.
struct TriggerProblem: Error {
    let message: String
    let plainMessage: String

    private init(_ message: String, plainly: String? = nil) {
        self.message = message
        plainMessage = plainly ?? message
    }
}

extension TriggerProblem {
    private static let wantedTrigger = "trigger must be \"date\", \"interval\" or \"cron\""
    private static let wantedZone = "timezone must be a name such as \"Europe/Paris\""
    private static let tooLong = "the interval is too long"

    static func unknownTrigger(_ name: String) -> TriggerProblem {
        TriggerProblem("No trigger by the name \"\(name)\" was found", plainly: wantedTrigger)
    }
    static func triggerType(_ type: String) -> TriggerProblem {
        TriggerProblem("Expected a trigger instance or string, got \(type) instead", plainly: wantedTrigger)
    }
    static func unexpectedArgument(_ name: String, of trigger: String) -> TriggerProblem {
        TriggerProblem(
            "\(trigger)Trigger.__init__() got an unexpected keyword argument '\(name)'",
            plainly: "\(name) is neither an option of a job nor a parameter of the trigger \(trigger.lowercased())")
    }
    static let combining = TriggerProblem(
        "BaseCombiningTrigger.__init__() got an unexpected keyword argument 'timezone'",
        plainly: "the triggers \"and\" and \"or\" cannot be created through this API")
    static func value(_ error: TriggerError) -> TriggerProblem { TriggerProblem(error.description) }
    /// The error for a free-form date that cannot be parsed.
    static func dateText(_ reason: String, _ text: String) -> TriggerProblem { TriggerProblem("\(reason): \(text)") }
    static let offsetTooLarge = TriggerProblem(
        "offset must be a timedelta strictly between -timedelta(hours=24) and timedelta(hours=24).")
    static func dateType(name: String, type: String) -> TriggerProblem {
        TriggerProblem("Unsupported type for \(name): \(type)", plainly: "\(name) must be a date string")
    }
    static func unitType(unit: String, type: String) -> TriggerProblem {
        TriggerProblem(
            "unsupported type for timedelta \(unit) component: \(type)", plainly: "\(unit) must be a number")
    }
    static let unitInfinite = TriggerProblem("cannot convert float infinity to integer", plainly: tooLong)
    static let unitTooLarge = TriggerProblem("Python int too large to convert to C int", plainly: tooLong)
    static func daysTooMany(_ days: Int64) -> TriggerProblem {
        TriggerProblem("days=\(days); must have magnitude <= 999999999", plainly: tooLong)
    }
    static let dateTooLarge = TriggerProblem("date value out of range", plainly: tooLong)
    static func unknownZone(_ name: String) -> TriggerProblem {
        TriggerProblem("'No time zone found with key \(name)'", plainly: "unknown time zone \"\(name)\"")
    }
    static func zoneName(_ name: String, _ fault: ZoneFault) -> TriggerProblem {
        TriggerProblem("ZoneInfo keys \(fault.rawValue), got: \(name)", plainly: wantedZone)
    }
    static func zoneType(_ type: String) -> TriggerProblem {
        TriggerProblem("Expected tzinfo, got \(type) instead", plainly: wantedZone)
    }
    static func jitterType(_ type: String) -> TriggerProblem {
        TriggerProblem(
            "unsupported operand type(s) for -: '\(type)' and 'int'", plainly: "jitter must be a number of seconds")
    }

    enum ZoneFault: String {
        case absolute = "may not be absolute paths"
        case notNormalized = "must be normalized relative paths"
        case outside = "must refer to subdirectories of TZPATH"
    }
}
