import CivilTime
import ContractReport
import MockCore
import WireJSON

/// The lines about webhooks that arrived, failed, are still being handled or were never sent.
extension FailureReport {
    private static let webhookCharacters = 500

    /// - Parameter name: Makes the name of a group from a delivery and its destination.
    private func grouped(_ deliveries: [CompletedDelivery], _ name: (CompletedDelivery, _ place: String) -> String)
        -> Groups<CompletedDelivery>
    {
        var groups = Groups<CompletedDelivery>()
        var placesByURL: [String: String] = [:]
        for delivery in deliveries {
            var place =
                placesByURL[delivery.delivery.url]
                ?? [facts.url, facts.insideURL].reduce(delivery.maskedURL) {
                    $0.replacing("\($1)/__sink/", with: "the sink ")
                }
            placesByURL[delivery.delivery.url] = place
            if let redirect = delivery.delivered.redirects.last { place += " (redirected, as \(redirect.method))" }
            groups.add(delivery, to: name(delivery, place))
        }
        return groups
    }

    var arrivedWebhooks: [String] {
        let arrived = grouped(deliveries.filter(\.delivered.outcome.succeeded)) { $1 }
        var places = arrived.all.prefix(Self.shortList).map { "\($0.count) at \($0.name)" }
        if arrived.all.count > places.count { places.append("and at \(arrived.all.count - places.count) more") }
        return places.isEmpty ? [] : ["webhooks that arrived: \(places.joined(separator: ", "))"]
    }

    private func counts(_ webhook: CompletedDelivery) -> Bool { webhook.hasFailedAtReceiver && !acceptsFailedWebhooks }

    /// The failed webhooks that the test has not expected.
    var webhooksThatCount: [String] {
        let failed = lines(ofFailed: deliveries.filter(counts), "webhooks that failed")
        guard let lateError, !acceptsFailedWebhooks else { return failed }
        return [lateError] + failed
    }

    var otherFailedWebhooks: [String] {
        let others = deliveries.filter { !$0.delivered.outcome.succeeded && !counts($0) }
        return lines(
            ofFailed: others, deliveries.contains(where: counts) ? "other webhooks that failed" : "webhooks that failed"
        )
    }

    /// Webhooks that failed in the same way share one line, which shows the last response.
    private func lines(ofFailed all: [CompletedDelivery], _ heading: String) -> [String] {
        let failed = grouped(all) { delivery, place in
            "\(delivery.delivery.subject) to \(place): \(delivery.delivered.outcome)\(suffix(forFaults: delivery.faultNames))"
        }
        let failures = failed.all.suffix(Self.shortList).map { group in
            let last = group.last
            let times = group.count > 1 ? ", \(group.count) times" : ""
            let line = "  \(last.delivery.cause.at.rfc3339()) \(group.name)\(times)"
            guard case .answered = last.delivered.outcome else { return [line] }
            return [line] + details([last.failureText])
        }
        let part = failed.all.count > failures.count ? ", the last \(failures.count) of \(failed.all.count) kinds" : ""
        let body = all.first { $0.delivered.contact == .made }.map {
            "  the first was sent: \(PlainText.short($0.mask.masked(body: $0.delivery.body), Self.webhookCharacters))"
        }
        return section("\(heading)\(part):", failures) + (body.map { [$0] } ?? [])
    }

    var pendingWebhooks: [String] {
        let items = pending.map { row in
            let cause = row.delivery.cause
            let seconds = row.waited.components.seconds
            return [
                "  \(cause.at.rfc3339()) \(row.delivery.subject) to \(row.maskedURL): no response after \(seconds) s"
            ]
        }
        return section("webhooks that are still being handled:", items)
    }

    var unsentWebhooks: [String] {
        section("runs without a webhook:", facts.unsentWebhookNotices.map { ["  \($0)"] })
    }
}
