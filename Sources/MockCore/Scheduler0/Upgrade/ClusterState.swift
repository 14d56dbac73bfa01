package import WireJSON

/// The first release's cluster state, such as `{"state": "no_leader"}`. Each state is now a fault.
package enum ClusterState {
    /// Converts a state to its fault, as a row of `GET /__admin/faults`. Returns nil for `ready`, which needs no fault.
    package static func fault(for setting: JSON) -> JSON? {
        guard let state = setting["state"]?.stringValue, state != "ready" else { return nil }
        var row: JSONObject = ["name": .string(state.replacing("_", with: "-"))]
        if state == "follower", let leader = setting["leader"]?.stringValue, !leader.isEmpty {
            // The first release accepted any string as the leader, but the fault needs a URL.
            let isURL = ["http://", "https://"].contains { leader.hasPrefix($0) && leader != $0 }
            row["leader"] = .string((isURL ? leader : "http://\(leader)").replacing(" ", with: "%20"))
        }
        return .object(row)
    }

}
