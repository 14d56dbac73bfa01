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

    /// Maps each cause's ID to the operations or checks in which it is accepted. An empty set accepts it everywhere.
    private var places: [String: Set<String>] = [:]
    /// Maps each cause's ID to a description for people who read the file.
    private var descriptions: [String: String] = [:]

    /// The checks of earlier releases that would have stopped at an accepted violation in this run.
    private var stoppedChecks: Set<String> = []
    /// Whether a violation was accepted only because an earlier release would not have reached it.
    package private(set) var hasAcceptedUnlisted = false

    /// Accepts all the contract violations in a report, including those that an earlier baseline accepted.
    package init(of report: Report) {
        for finding in report.findings where finding.severity == .violation || finding.severity == .accepted {
            let sentence = FindingText(finding, in: report.coverage).sentence
            for cause in finding.causes {
                places[cause.id, default: []].formUnion([cause.place].compactMap(\.self))
                descriptions[cause.id] = descriptions[cause.id] ?? sentence
            }
        }
    }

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
        for (index, entry) in entries.enumerated() {
            try checkFields(of: entry, at: "/accepted/\(index)", ["what", "cause", "where"])
            guard let cause = entry["cause"]?.stringValue.map(Cause.masked) else {
                throw fault("/accepted/\(index)/cause", "expected a string")
            }
            let list = entry["where"] ?? []
            guard let names = list.arrayValue?.map(\.stringValue), !names.contains(nil) else {
                throw fault("/accepted/\(index)/where", "expected a list of strings")
            }
            let isEverywhere = names.isEmpty || places[cause]?.isEmpty == true
            places[cause] = isEverywhere ? [] : places[cause, default: []].union(names.compactMap(\.self))
            descriptions[cause] = entry["what"]?.stringValue ?? cause
        }
    }

    /// Fields in which people record why a violation is accepted.
    private static func isNote(_ key: String) -> Bool {
        ["comment", "note", "reason", "why", "issue", "ticket", "owner"].contains(key)
            || ["x-", "_", "$"].contains { key.hasPrefix($0) }
    }

    /// The file's contents. They are sorted, with one operation or check per line, so that a diff is easy to review.
    package var text: String {
        let entries = places.sorted { $0.key < $1.key }.map { id, places -> JSON in
            [
                "what": .string(descriptions[id] ?? id), "cause": .string(id),
                "where": .array(places.sorted().map { .string($0) }),
            ]
        }
        return JSON.object(["accepted": .array(entries)]).prettyPrinted() + "\n"
    }

    package var count: Int { places.count }

    /// Whether every cause of the finding is accepted at the place where it occurred.
    ///
    /// A check of an earlier release stopped at its first failure, so a baseline of that release cannot list what the
    /// rest of the check would have found. The checks that replace that rest are therefore accepted as well.
    mutating func accepts(_ finding: Finding, formerChecks: [String]) -> Bool {
        let isListed = finding.causes.allSatisfy { cause in
            lists(cause, at: cause.place) || formerChecks.contains { lists(cause, at: $0) }
        }
        if isListed {
            stoppedChecks.formUnion(formerChecks.filter { check in finding.causes.contains { lists($0, at: check) } })
            return true
        }
        guard !stoppedChecks.isDisjoint(with: formerChecks) else { return false }
        hasAcceptedUnlisted = true
        return true
    }

    private func lists(_ cause: Cause, at place: String?) -> Bool {
        cause.ids.compactMap { places[$0] }.contains { $0.isEmpty || place.map($0.contains) ?? true }
    }

    /// Describes the accepted violations that the report no longer has. The report must be of a complete run.
    func gone(from report: Report) -> [String] {
        let found = Set(report.findings.flatMap(\.causes).flatMap(\.ids))
        let gone = places.filter { !found.contains($0.key) && $0.value.isDisjoint(with: stoppedChecks) }
        return gone.keys.sorted().map { descriptions[$0] ?? $0 }
    }
}
