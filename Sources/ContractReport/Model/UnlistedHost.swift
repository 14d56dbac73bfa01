import WireJSON

/// A host that a webhook was addressed to, and that is neither this machine nor in `--webhook-hosts`.
package struct UnlistedHost: Hashable, Sendable {
    package let name: String
    /// Whether the server has a list, and so has not connected.
    package let isRefused: Bool

    package init(name: String, isRefused: Bool) {
        self.name = name
        self.isRefused = isRefused
    }

    /// What happened, and what to do about it.
    package var warning: String { "\(Self.fact(isRefused)): \(PlainText.oneLine(name)). \(Self.advice(isRefused))" }

    fileprivate static func fact(_ isRefused: Bool) -> String {
        isRefused
            ? "webhooks were not sent, because their host is not in --webhook-hosts"
            : "webhooks were sent to another machine"
    }

    fileprivate static func advice(_ isRefused: Bool) -> String {
        isRefused
            ? "Forward them to your application, or add the host to that list or to SCHEDULER0_MOCK_WEBHOOK_HOSTS."
            : "To prevent that, use --webhook-hosts localhost or SCHEDULER0_MOCK_WEBHOOK_HOSTS=localhost. "
                + "If it is meant, list the host there."
    }
}

/// The unlisted hosts of a test run, each with the first test that had a webhook for it.
///
/// They never fail a run, so they are not findings: an older release that merges the report would let
/// `--fail-on-hazards` fail on a hazard that it does not know, and would refuse a new kind of finding.
package struct UnlistedHosts: Sendable {
    private var sources: [UnlistedHost: String?] = [:]

    package var isEmpty: Bool { sources.isEmpty }
    package var all: [UnlistedHost] {
        sources.keys.sorted { ($0.name, $0.isRefused ? 1 : 0) < ($1.name, $1.isRefused ? 1 : 0) }
    }

    package mutating func add(_ host: UnlistedHost, source: String?) {
        sources.updateValue(self.source(of: host) ?? source, forKey: host)
    }

    private func source(of host: UnlistedHost) -> String? { sources[host] ?? nil }

    var json: JSON {
        .array(
            all.map { host in
                [
                    "host": .string(host.name), "refused": .bool(host.isRefused),
                    "source": source(of: host).map(JSON.string) ?? .null,
                ]
            })
    }

    mutating func merge(_ json: JSON?) throws(Report.MergeError) {
        for row in json?.arrayValue ?? [] {
            guard let name = row["host"]?.stringValue else { throw .init(description: "an unlisted host has no name") }
            add(UnlistedHost(name: name, isRefused: row["refused"] == true), source: row["source"]?.stringValue)
        }
    }

    /// The sections of a run's summary.
    func summary(prefix: String, limit: Int) -> [String] {
        [false, true].flatMap { isRefused -> [String] in
            let hosts = all.filter { $0.isRefused == isRefused }
            guard !hosts.isEmpty else { return [] }
            let rows = hosts.prefix(limit).map { host in
                "  " + PlainText.oneLine(host.name + (source(of: host).map { ", first in \($0)" } ?? ""))
            }
            return ["\(prefix)\(UnlistedHost.fact(isRefused)):"] + rows
                + PlainText.andMore(hosts.count - limit, indent: "  ", suffix: "; an HTML or JSON report has them all")
                + ["    \(UnlistedHost.advice(isRefused))"]
        }
    }
}
