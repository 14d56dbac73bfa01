import ContractReport
import HTTPSyntax
import MockCore
import OpenAPIContract
import Synchronization
import WireJSON

/// Finds the hazard `lost-write`. A write is reported when a follower redirects it, and withdrawn when it comes again.
///
/// There is one for the whole server, because the leader can be another world.
final class RedirectedWrites: Sendable {
    private struct Write {
        let world: WorldName
        let method: String
        /// The paths at the follower and at the leader, each with its world's prefix.
        let paths: [String]
        let bodyHash: Int
        let reported: ReportedFinding
    }

    /// Further writes are not reported while this many are still missing.
    private static let limit = 1_000
    private let missing = Mutex<[Write]>([])

    func note(_ row: RequestRow, _ request: APIRequest, in world: WorldName, report: (Finding) -> ReportedFinding) {
        // Many clients drop their credentials at a redirect, and such a request does not count as the write.
        guard row.status != 401 || row.notes.fault != nil else { return }
        guard row.call.method != "GET", let operation = request.operation else { return }
        let leader = row.visibleLeader
        guard leader != nil || missing.withLock({ !$0.isEmpty }) else { return }
        let path = URLParts(requestTarget: row.call.target).path
        let bodyHash = request.json?.hashValue ?? row.call.body.hashValue
        missing.withLock { missing in
            let earlier = missing.firstIndex {
                $0.method == operation.method && $0.bodyHash == bodyHash && $0.paths.contains(path)
            }
            if let earlier { missing.remove(at: earlier).reported.withdraw() }
            guard let leader, missing.count < Self.limit else { return }
            missing.append(
                Write(
                    world: world, method: operation.method, paths: [path, leader.path], bodyHash: bodyHash,
                    reported: report(Self.finding(operation))))
        }
    }

    /// The writes of a world that has ended or was reset stay reported.
    func stopWaiting(in world: WorldName) { missing.withLock { $0.removeAll { $0.world == world } } }

    private static func finding(_ operation: Operation) -> Finding {
        let call = "\(operation.method) \(operation.pathTemplate)"
        var finding = Hazard.lostWrite.finding(
            about: call, "a follower redirected \(call) to the leader, and the write was never sent again",
            advice: "Send the same method, body and credentials to the Location. Most clients follow it with a GET.")
        finding.operationID = operation.id
        return finding
    }
}

extension RequestRow {
    /// Where the response redirects to. It is nil if that is another server, whose requests we cannot see.
    fileprivate var visibleLeader: URLParts? {
        guard status == 301 || status == 302, let location = responseHeaders["Location"] else { return nil }
        let leader = URLParts(location)
        func port(_ address: String?) -> Substring? { address?.split(separator: ":").last }
        return port(leader.hostAndPort) == port(call.headers["Host"]) ? leader : nil
    }
}
