import WireJSON

/// Handles `/cluster`, which is a deprecated alias for the cluster faults.
package enum ClusterControl {
    package static func getClusterState(_ request: ControlRequest) -> HTTPResponse {
        let faults = request.engine.faults.active.filter { $0.left(at: request.engine.clock.latest) != 0 }
        return ControlResponse.json(faults.compactMap(ClusterState.setting).first ?? ["state": "ready"])
    }

    package static func setClusterState(_ request: ControlRequest) throws -> HTTPResponse {
        let new = try ClusterState.fault(for: request.body.json).map {
            try FaultReader(world: request.world).read(row: $0)
        }
        try FaultControl.change(request, adding: new) { fault in
            if case .some = ClusterState.setting(for: fault) { true } else { false }
        }
        return getClusterState(request)
    }
}
