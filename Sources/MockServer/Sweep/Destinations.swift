import ContractReport
import MockCore
import SweepPlanner
import WireJSON

/// Records where a world's webhooks have gone, and limits where a rerun may send them. It covers set-up and teardown
/// too.
struct Destinations {
    /// The hosts of the passing run; nil allows all.
    var allowed: Hosts?
    /// Overrides `allowed` until the current run ends, for a world that outlives the test.
    var allowedInRun: Hosts?

    private var calledHosts: Set<String> = []
    private var calledRoutes: Set<String> = []
    private var withheld: Set<String> = []

    init(allowed: Hosts?) { self.allowed = allowed }

    /// Returns the webhook as it is to be sent. To a host that is not allowed, it fails without a connection.
    mutating func admit(_ delivery: Delivery) -> Delivery {
        guard !delivery.isForSink, delivery.fault?.end == nil else { return delivery }
        var delivery = delivery
        let hosts = allowedInRun ?? allowed
        let first = URLParts(delivery.url).address
        if let hosts { delivery.allowsRedirect = { $0 == first || hosts.allows($0) } }
        if let host = delivery.outsideHost, hosts?.allows(host) == false {
            withheld.insert(host)
            delivery.fault = WebhookFault(end: .refused)
        } else if calledRoutes.count + calledHosts.count < Trace.limit {
            calledRoutes.insert(delivery.route)
            if let host = delivery.outsideHost { calledHosts.insert(host) }
        }
        return delivery
    }

    mutating func noteRedirects(of completed: CompletedDelivery) {
        guard calledHosts.count < Trace.limit else { return }
        calledHosts.formUnion(
            completed.delivered.redirects.map(\.host).filter { $0 != URLParts(completed.delivery.url).address })
    }

    /// Moves what has happened since the last trace into this one.
    mutating func report(to trace: inout Trace, of world: World) {
        let targets = (trace.notingError(of: { try world.webhookTargets() }) ?? []).filter { !$0.isForSink }
        trace.routes = Set(targets.map(\.route)).map(SecretMask.masked(text:)).sorted()
        trace.calledRoutes = calledRoutes.map(SecretMask.masked(text:)).sorted()
        trace.hosts = Hosts(called: calledHosts.sorted(), known: Set(targets.compactMap(\.outsideHost)).sorted())
        trace.withheld = withheld.sorted()
        (calledHosts, calledRoutes, withheld) = ([], [], [])
        allowedInRun = nil
    }
}

extension URLParts {
    /// The host and port in the form in which they are compared.
    var address: String { hostAndPort?.lowercased() ?? "" }
}

extension Hosts {
    init(_ json: JSON) { self.init(called: json.strings("called"), known: json.strings("known")) }
}

extension Delivery {
    /// The host that the webhook goes to, or nil if the user has forwarded it.
    fileprivate var outsideHost: String? { receiver == .executor ? URLParts(url).address : nil }

    var route: String {
        let path = URLParts(url).path
        return "\(method) \(path.isEmpty ? "/" : path)"
    }
}
