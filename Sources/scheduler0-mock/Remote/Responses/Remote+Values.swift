import CivilTime
import ContractReport
import WireJSON

extension Remote {
    /// A Scheduler0 job has a number as its ID, and a Flask-APScheduler job a string.
    struct JobID: ResponseValue, Hashable, Comparable, CustomStringConvertible {
        let json: JSON
        /// The ID as a user types it.
        let text: String

        init(from field: ResponseField) throws {
            let number = field.json.intValue.map { "\($0)" }
            json = field.json
            text = try field.unwrap(field.json.stringValue ?? number, expected: "a job's ID")
        }

        var description: String { PlainText.oneLine(text) }

        static func < (left: JobID, right: JobID) -> Bool {
            (left.json.intValue ?? .max, left.json.text) < (right.json.intValue ?? .max, right.json.text)
        }
    }

    /// A date and time on the world's clock.
    struct Time: ResponseValue, CustomStringConvertible {
        /// The time as the server wrote it.
        let text: String
        let instant: Instant

        init(from field: ResponseField) throws {
            let text = try String(from: field)
            self.text = text
            // The server puts a sign before a year outside 0 to 9999, which RFC 3339 cannot express.
            let instant: Instant? =
                switch text.first {
                case "+": Instant(milliseconds: .max)
                case "-": Instant(milliseconds: .min)
                default: Instant(rfc3339: text)
                }
            self.instant = try field.unwrap(instant, expected: "an RFC 3339 date")
        }

        /// The time is formatted for people on a terminal, and unchanged otherwise.
        var description: String { description(in: .utc) }

        func description(in zone: Zone) -> String {
            let local = instant.isWritable ? instant + .seconds(Int64(zone.offsetSeconds(at: instant))) : instant
            return Terminal.current != nil && local.isWritable ? Terminal.date(instant, in: zone) : text
        }
    }

    /// A user's text, which may have secrets and control characters.
    struct UserText: ResponseValue {
        let raw: String

        init(from field: ResponseField) throws {
            raw = try field.unwrap(field.json.stringValue, expected: "a string")
        }

        /// Secrets are masked before line breaks are escaped, because a line break may be what marks a secret.
        var masked: String { PlainText.oneLine(SecretMask.masked(text: raw)) }
    }
}
