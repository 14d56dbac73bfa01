import CivilTime
import MockCore
import WireJSON

/// Finds where the release that made a recording sent webhooks to a sink in an order that varied from run to run.
///
/// A recording has no steps for the webhooks that were handed to a sink directly, so a replay cannot repeat that order.
struct VariedOrder: Sendable {
    /// What one sink has got of the webhooks that were under way together.
    private struct Sink {
        var urls: Set<String> = []
        var directCount = 0
        /// The kind of copies of each direct webhook that had any.
        var copies: [WebhookCopies] = []
        var hasSuccess = false
        var hasFailure = false
    }

    /// The instants at which the order varied, as a sink lists them.
    private(set) var instants: Set<String> = []
    /// Whether a sink has both accepted and refused webhooks in such an order, so that the results of runs varied too.
    private(set) var affectsResults = false
    /// Whether a sink has got a retry since then. The number of retries decides the IDs of all later webhooks.
    private(set) var affectsRetries = false
    /// Whether a webhook was for a job that is retried if it fails. Otherwise results decide no webhook's time.
    private(set) var allowsRetries = false

    private let revision: Int
    private var sinks: [Substring: Sink] = [:]
    private var countsByURL: [String: Int] = [:]
    private var recorded: Set<Delivery.ID> = []
    private var hasSinkOverHTTP = false

    init(revision: Int) { self.revision = revision }

    /// Before revision 12, even two webhooks could send their copies in either order.
    var includesAllCopies: Bool { revision < 12 }
    private var canVary: Bool { revision < 13 }

    /// Whether a request to this sink races with the direct webhooks that are under way, for the sink's answers.
    func hasRace(at name: Substring) -> Bool {
        guard let sink = sinks[name] else { return false }
        return !sink.copies.isEmpty || sink.directCount > DeliveryQueue.share(among: countsByURL.count)
    }

    /// Notes a webhook that is a step of the recording.
    mutating func noteStep(_ delivery: Delivery) {
        guard canVary else { return }
        recorded.insert(delivery.id)
        if affectsResults, delivery.isForSink, delivery.cause.attempt > 1 { affectsRetries = true }
    }

    /// - Parameter isLast: Whether no other webhook is under way.
    mutating func note(_ completed: CompletedDelivery, isLast: Bool) {
        guard canVary else { return }
        let delivery = completed.delivery
        allowsRetries = allowsRetries || (try? JSON.parse(delivery.body))?.hasJobWithRetries == true
        if !delivery.isCopy { countsByURL[delivery.url, default: 0] += 1 }
        if let name = delivery.sinkName, delivery.fault == nil, !delivery.isForwarded { add(completed, toSink: name) }
        guard isLast else { return }
        for sink in sinks.values where sink.directCount > 0 { judge(sink, at: delivery.cause.at) }
        (sinks, countsByURL, recorded, hasSinkOverHTTP) = ([:], [:], [], false)
    }

    private mutating func add(_ completed: CompletedDelivery, toSink name: Substring) {
        let delivery = completed.delivery
        var sink = sinks.removeValue(forKey: name) ?? Sink()
        sink.urls.insert(delivery.url)
        if completed.delivered.outcome.succeeded { sink.hasSuccess = true } else { sink.hasFailure = true }
        if recorded.contains(delivery.id) {
            hasSinkOverHTTP = true
        } else if !delivery.isCopy {
            sink.directCount += 1
            if let copies = delivery.copies { sink.copies.append(copies) }
        }
        sinks[name] = sink
        if affectsResults, delivery.cause.attempt > 1 { affectsRetries = true }
    }

    private mutating func judge(_ sink: Sink, at instant: Instant) {
        let share = DeliveryQueue.share(among: countsByURL.count)
        let wasQueued = sink.urls.contains { countsByURL[$0, default: 0] > share }
        let urls = sinks.values.flatMap(\.urls)
        let withCopies = sinks.values.map(\.copies.count).reduce(0, +)
        // In revision 12, only the webhooks with copies took turns, and other receivers could change a sink's share.
        let allTookTurns =
            !includesAllCopies && withCopies == urls.compactMap { countsByURL[$0] }.reduce(0, +)
            && share == DeliveryQueue.share(among: urls.count)
        let queueVaried = wasQueued && !allTookTurns && (withCopies > 0 || urls.count > 1)
        let copiesVaried = !sink.copies.isEmpty && (hasSinkOverHTTP || includesAllCopies && withCopies > 1)
        guard queueVaried || copiesVaried else { return }
        instants.insert(instant.rfc3339())
        // A repeat uses up a scripted answer, which matters only to the webhooks that are queued after it.
        let sharesScript = sink.urls.count > 1 || sink.copies.contains { wasQueued || $0 != .repeated }
        if sharesScript, sink.hasSuccess, sink.hasFailure { affectsResults = true }
    }
}

extension JSON {
    /// Whether this body of a webhook, which may be an aggregated one, has a job with a `retryMax`.
    fileprivate var hasJobWithRetries: Bool {
        (self["jobs"]?.arrayValue ?? [self]).contains { $0["job"]?["retryMax"]?.intValue ?? 0 > 0 }
    }
}
