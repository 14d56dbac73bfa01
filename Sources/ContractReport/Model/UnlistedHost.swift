import WireJSON

/// A host that got no webhook, because it is neither this machine nor in `--webhook-hosts`.
package struct UnlistedHost: Hashable, Sendable {
    package let name: String

    package init(name: String) { self.name = name }

    /// What happened, and what to do about it.
    package var warning: String { "\(Self.fact): \(PlainText.oneLine(name)). \(Self.advice)" }

    fileprivate static let fact = "webhooks were not sent, because their host is not in --webhook-hosts"
    fileprivate static let advice =
        "Forward them to your application, or add the host to that list or to SCHEDULER0_MOCK_WEBHOOK_HOSTS."
}

/// The unlisted hosts of a test run, each with the first test that had a webhook for it. They never fail a run.
package struct UnlistedHosts: Sendable {
    private var sources: [UnlistedHost: String?] = [:]

    package var isEmpty: Bool { sources.isEmpty }

    package var all: [UnlistedHost] { sources.keys.sorted { $0.name < $1.name } }

    package mutating func add(_ host: UnlistedHost, source: String?) {
        sources.updateValue(self.source(of: host) ?? source, forKey: host)
    }

    private func source(of host: UnlistedHost) -> String? { sources[host] ?? nil }

    var json: JSON {
        .array(
            all.map { ["host": .string($0.name), "refused": true, "source": source(of: $0).map(JSON.string) ?? .null] })
    }

    /// Returns a note for each host that was called, which a stored report can have.
    mutating func merge(_ json: JSON?) throws(Report.MergeError) -> [String] {
        var notes: [String] = []
        for row in json?.arrayValue ?? [] {
            guard let name = row["host"]?.stringValue else { throw .init(description: "an unlisted host has no name") }
            let source = row["source"]?.stringValue
            if row["refused"] == true {
                add(UnlistedHost(name: name), source: source)
            } else {
                notes.append("webhooks were sent to another machine: \(Self.line(name, source))")
            }
        }
        return notes
    }

    /// The section of a run's summary.
    func summary(prefix: String, limit: Int) -> [String] {
        guard !isEmpty else { return [] }
        return ["\(prefix)\(UnlistedHost.fact):"] + all.prefix(limit).map { "  " + Self.line($0.name, source(of: $0)) }
            + PlainText.andMore(sources.count - limit, indent: "  ", suffix: "; an HTML or JSON report has them all")
            + ["    \(UnlistedHost.advice)"]
    }

    private static func line(_ name: String, _ source: String?) -> String {
        PlainText.oneLine(name + (source.map { ", first in \($0)" } ?? ""))
    }
}
