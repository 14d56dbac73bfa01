import MockCore
import WireJSON

/// Converts the steps that only earlier releases recorded. Each keeps its place, so that its number stays the file's.
extension Recording {
    mutating func upgradeSteps(ofRevision revision: Int) {
        if revision < 14 { markWebhooksForOwnSinks() }
        for (index, step) in steps.enumerated() where revision < 16 {
            guard case .request(.control, let request) = step.action else { continue }
            steps[index].action = .request(.control, Self.namingLeader(in: request))
            guard request.path == "/cluster" else { continue }
            let isApplied = request.method == "PUT" && step.response?.outcome.succeeded == true
            steps[index].substitutes =
                isApplied ? Self.faultRequests(forClusterState: request.body).map(Self.namingLeader) : []
        }
    }

    /// The fault `follower` without a leader redirected to this address.
    private static func namingLeader(in request: HTTPRequest) -> HTTPRequest {
        guard request.method == "PUT", request.path.hasPrefix("/faults/"),
            var fault = request.body.isEmpty ? [:] : (try? JSON.parse(request.body))?.objectValue,
            fault["fault"].map({ $0 == "follower" }) ?? (request.path == "/faults/follower"), fault["leader"] == .none
        else { return request }
        fault["leader"] = "http://127.0.0.1:7080"
        var named = request
        named.body = JSON.object(fault).serialized()
        return named
    }

    /// Some of these webhooks went over HTTP, and were then a step together with their arrival at the sink.
    private mutating func markWebhooksForOwnSinks() {
        struct Call: Hashable {
            let sink: Substring?
            let body: [UInt8]
        }
        var (sent, arrived): ([Call: [Int]], [Call: [Int]]) = ([:], [:])
        for (index, step) in steps.enumerated() {
            switch step.action {
            case .webhook(_, let url, let body) where URLParts(url).isSinkPath:
                steps[index].needsRunningClock = URLParts(url).worldName == world
                sent[Call(sink: URLParts(url).sinkName, body: body), default: []].append(index)
            case .request(.sink, let request):
                let call = Call(sink: URLParts(requestTarget: request.path).sinkName, body: request.body)
                arrived[call, default: []].append(index)
            default: break
            }
        }
        for (call, arrivals) in arrived {
            guard let senders = sent[call] else { continue }
            for index in senders + arrivals { steps[index].needsRunningClock = true }
        }
    }

    /// `PUT /__admin/cluster` replaced the cluster's faults with the one for its state.
    private static func faultRequests(forClusterState body: [UInt8]) -> [HTTPRequest] {
        let names = ["starting", "leader-not-ready", "leader-change", "no-leader", "follower", "write-failure"]
        let ends = names.map { HTTPRequest(method: "DELETE", path: "/faults/\($0)") }
        guard var fault = (try? JSON.parse(body)).flatMap(ClusterState.fault)?.objectValue,
            let name = fault["name"]?.stringValue
        else { return ends }
        fault["name"] = .none
        return ends + [HTTPRequest(method: "PUT", path: "/faults/\(name)", body: JSON.object(fault).serialized())]
    }
}
