import WireJSON

/// Reads the fields that only the first release's state documents have.
extension StateDocument {
    /// Converts the field `cluster` to the fault that has replaced it.
    func readClusterState(_ setting: ControlValues) throws {
        guard let row = ClusterState.fault(for: setting.json) else { return }
        world.engine.faults.switchOn(try FaultReader(world: world).read(row: row))
        try world.engine.keepFaults(db)
    }
}
