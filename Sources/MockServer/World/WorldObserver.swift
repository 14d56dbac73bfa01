import CivilTime
import MockCore

/// Observes what happens in one world. Each method is called synchronously, in a turn of the world's actor.
protocol WorldObserver: Sendable {
    func willHandle(_ input: WorldInput, in turn: ObservedTurn)
    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn)
    /// A webhook's receiver has responded or failed. The world does not know yet.
    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn)
    /// A delivery has ended, and its outcome still matters to the world.
    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn)
    func didMeet(_ differences: [Differences.Entry])
    func didFail(_ run: FailedRun)
    func didReplace(_ failure: ReplacedFailure)
    /// These jobs were removed, although their last run did not start.
    func didDrop(jobs: [String])
    /// The world has advice for its user, such as a probable mistake in a seed.
    func didAdvise(_ hint: String)
    /// The mock itself has failed, for example in an SQL statement.
    func didFailInternally(_ error: String)
    /// An advance is about to stop waiting for reports that have not come.
    func willTimeOutWorkers(in turn: ObservedTurn)
    /// Called after everything that may have changed the world or moved its clock.
    func didChange(in turn: ObservedTurn)
    func didReset(in turn: ObservedTurn)
    func willStop(isDeleted: Bool, in turn: ObservedTurn)
}

extension WorldObserver {
    func willHandle(_ input: WorldInput, in turn: ObservedTurn) {}
    func didHandle(_ input: WorldInput, _ response: HTTPResponse, in turn: ObservedTurn) {}
    func didSend(_ input: WorldInput, _ delivered: Delivered, in turn: ObservedTurn) {}
    func didComplete(_ delivery: CompletedDelivery, in turn: ObservedTurn) {}
    func didMeet(_ differences: [Differences.Entry]) {}
    func didFail(_ run: FailedRun) {}
    func didReplace(_ failure: ReplacedFailure) {}
    func didDrop(jobs: [String]) {}
    func didAdvise(_ hint: String) {}
    func didFailInternally(_ error: String) {}
    func willTimeOutWorkers(in turn: ObservedTurn) {}
    func didChange(in turn: ObservedTurn) {}
    func didReset(in turn: ObservedTurn) {}
    func willStop(isDeleted: Bool, in turn: ObservedTurn) {}
}

/// Access to a world during one turn of its actor. It is not `Sendable`, so it cannot leave the actor.
struct WorldTurn {
    let world: World
    /// The one reading of the wall clock that the core sees for this event.
    let wall: Instant
    let deliveryNumbers: DeliveryNumbers

    /// What the world's clock shows.
    var now: Instant { world.now(wall: wall) }
}

/// A request, a webhook or a tick of the clock, as the middleware and the observers see it.
struct WorldInput: Sendable {
    enum Kind: Sendable {
        case api(HTTPRequest)
        case control(ControlCall, ControlProperties)
        /// A request to a built-in sink.
        case sink(HTTPRequest)
        /// A webhook is being sent. It counts as an input because its outcome comes from outside.
        case webhook(Delivery)
        /// A running clock reached something that was due.
        case tick
    }

    /// The ID is unique in its world. Inputs overlap, so observers use it to pair an input's end with its beginning.
    let id: Int
    let kind: Kind
}

/// A webhook that was sent, with its outcome and duration.
struct CompletedDelivery: Sendable {
    /// Its number in the delivery log.
    var id: Int64
    let delivery: Delivery
    let delivered: Delivered
    let took: Duration
    /// The number of the undo or the redo that has taken its run back.
    var undoneBy: Int?
    /// The world's generation when it was logged.
    var generation = 0
}

extension [any WorldObserver] {
    /// Passes on the internal errors that the world has collected.
    func takeFailures(of world: World) {
        for error in world.takeFailures() { for each in self { each.didFailInternally(error) } }
    }

    /// Passes on what the world has collected for its user since the last call.
    func takeNotices(of world: World) {
        let differences = world.takeDifferences()
        if !differences.isEmpty { for each in self { each.didMeet(differences) } }
        for run in world.takeFailedRuns() { for each in self { each.didFail(run) } }
        for failure in world.takeReplacedFailures() { for each in self { each.didReplace(failure) } }
        let dropped = world.takeDroppedJobs()
        if !dropped.isEmpty { for each in self { each.didDrop(jobs: dropped) } }
        for hint in world.takeHints() { for each in self { each.didAdvise(hint) } }
    }
}
