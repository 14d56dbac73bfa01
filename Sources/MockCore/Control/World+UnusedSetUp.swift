import CivilTime
import WireJSON

extension World {
    /// Returns what control calls have set up since the last call, and what has never taken effect.
    package func takeUnusedSetUps() -> [UnusedSetUp] { engine.setUps.take() }

    package func noteEndOfTest(excusing paths: [String]) { engine.setUps.noteEndOfTest(excusing: paths) }

    /// Says that these faults need not take effect.
    package func excuse(faults names: [String]) { for name in names { engine.setUps.use(.fault(name)) } }
}

extension ControlRequest {
    /// Notes that this call has set up a script or a stub.
    ///
    /// - Parameter onlySucceeds: Whether it has no failure and no delay. That is no edge case, and need not take effect.
    func expectEffect(
        of subject: UnusedSetUp.Subject, at occasion: UnusedSetUp.Occasion, rule: FaultRule? = nil,
        promptRow: PromptRow? = nil, onlySucceeds: Bool = false
    ) {
        if onlySucceeds { return engine.setUps.replace(subject) }
        var setUp = UnusedSetUp(subject, setting: body.json, awaiting: occasion, rule: rule, since: engine.clock.latest)
        setUp.promptRow = promptRow
        engine.setUps.add(setUp)
    }
}
