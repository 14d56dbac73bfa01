import CivilTime
import Cron

/// The next run is after the starting point and the previous one before it, also across a half-hour clock change.
func check(_ bytes: [UInt8]) throws {
    guard let zone = Zone(identifier: "Australia/Lord_Howe"), let now = Instant(rfc3339: "2026-04-04T14:59:59Z") else {
        preconditionFailure("the starting point is invalid")
    }
    for dialect in [CronSpec.Dialect.documented, .secondsFirst] {
        guard let spec = try? CronSpec(parsing: String(decoding: bytes, as: UTF8.self), dialect: dialect) else {
            continue
        }
        if let next = spec.next(after: now, in: zone) { precondition(next > now) }
        if let previous = spec.previous(before: now, in: zone) { precondition(previous < now) }
    }
}
