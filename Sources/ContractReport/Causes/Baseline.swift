package import Scheduler0MockUserInput
import WireJSON

/// The contract violations that a user has accepted, identified by cause, so that only new ones fail a run.
///
/// It is stored as a JSON file that people may edit: `{"accepted": [{"what": …, "cause": …, "where": […]}]}`.
package struct Baseline: Sendable, Hashable {
    /// An error in a baseline file. The description includes its position.
    package struct Fault: Error, Hashable, CustomStringConvertible {
        package let description: String
    }

    struct Entry: Sendable, Hashable {
        /// A description for people who read the file.
        var what: String
        var cause: String
        /// The operations or checks in which the cause is accepted. An empty set accepts it everywhere.
        var places: Set<String>
        var notes: JSONObject = [:]
    }

    var entries: [Entry] = []

    /// Whether the name of an accepted cause or of its check begins with this text.
    package func lists(_ start: String) -> Bool {
        entries.contains { $0.cause.hasPrefix(start) || $0.places.contains { $0.hasPrefix(start) } }
    }
    /// The user's notes at the top level of the file.
    private var notes: JSONObject = [:]

    package init() {}

    package init(parsing text: [UInt8]) throws(Fault) {
        try self.init(InputFile(bytes: text, name: "", kind: .baseline))
    }

    package init(_ file: InputFile) throws(Fault) {
        func fault(_ pointer: String, _ reason: String) -> Fault {
            let line = file.place(of: pointer).map { " (\($0))" } ?? ""
            return Fault(description: InputError(file: file.name, place: pointer, reason + line).description)
        }
        func checkFields(of value: JSON, at pointer: String, _ known: [String]) throws(Fault) {
            for key in value.objectValue?.keys ?? [] where !known.contains(key) && !Self.isNote(key) {
                throw fault("\(pointer)/\(key)", "unknown field; expected \(known.joined(separator: ", ")) or comment")
            }
        }
        let json: JSON
        do { json = try file.json() } catch { throw Fault(description: error.description) }
        guard let entries = json["accepted"]?.arrayValue else {
            throw fault("/accepted", "expected a list of violations; --write-baseline writes one")
        }
        try checkFields(of: json, at: "", ["accepted"])
        notes = Self.notes(in: json)
        for (index, entry) in entries.enumerated() {
            try checkFields(of: entry, at: "/accepted/\(index)", ["what", "cause", "where"])
            guard let cause = entry["cause"]?.stringValue.map(Cause.masked) else {
                throw fault("/accepted/\(index)/cause", "expected a string")
            }
            let list = entry["where"] ?? []
            guard let names = list.arrayValue?.map(\.stringValue), !names.contains(nil) else {
                throw fault("/accepted/\(index)/where", "expected a list of strings")
            }
            self.entries.append(
                Entry(
                    what: entry["what"]?.stringValue ?? cause, cause: cause, places: Set(names.compactMap(\.self)),
                    notes: Self.notes(in: entry)))
        }
    }

    private static func notes(in value: JSON) -> JSONObject {
        JSONObject((value.objectValue?.members ?? []).filter { isNote($0.key) })
    }

    /// Fields in which people record why a violation is accepted.
    private static func isNote(_ key: String) -> Bool {
        ["comment", "note", "reason", "why", "issue", "ticket", "owner"].contains(key)
            || ["x-", "_", "$"].contains { key.hasPrefix($0) }
    }

    /// The file's contents. They are sorted, with one operation or check per line, so that a diff is easy to review.
    package var text: String {
        let rows = entries.sorted { $0.cause < $1.cause }.map { entry -> JSON in
            let fields: JSONObject = [
                "what": .string(entry.what), "cause": .string(entry.cause),
                "where": .array(entry.places.sorted().map { .string($0) }),
            ]
            return .object(JSONObject(fields.members + entry.notes.members))
        }
        return JSON.object(JSONObject(notes.members + [("accepted", .array(rows))])).prettyPrinted() + "\n"
    }

    package var count: Int { Set(entries.map(\.cause)).count }

    /// Whether every cause of the finding is accepted at the place where it occurred.
    func accepts(_ finding: Finding, in check: Check?) -> Bool {
        finding.causes.allSatisfy { cause in entries.contains { $0.accepts(cause, in: check) } }
    }
}

extension Baseline.Entry {
    func accepts(_ cause: Cause, in check: Check?) -> Bool {
        guard cause.isListed(as: self.cause) else { return false }
        guard let place = cause.place, !places.isEmpty else { return true }
        return !places.isDisjoint(with: [place] + (check?.names ?? []))
    }
}
