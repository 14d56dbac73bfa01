import CivilTime
import MockCore
import OpenAPIContract
import WireJSON

/// What a command attaches to the worlds of its server.
package struct Instruments: Sendable {
    package var sweep: SweepSession?
    package var archive: RecordingArchive?
    /// The default world is rebuilt from it, and no world sends webhooks.
    package var replay: Recording?
}

/// The ways into and out of a world. Whatever passes here is recorded, and traced during a sweep.
extension WorldActor {
    /// Reads of the logs contain measured durations; the others are long and change nothing.
    private static let unrecorded: Set<String> = [
        "listRequests", "getRequest", "getRequestsAsHAR", "listDeliveries", "getDelivery", "listDifferences",
        "getState",
        "getTimeline", "listFaultCatalogue",
    ]

    /// Responds to a call of a mocked API.
    func answer(_ call: HTTPRequest) async -> HTTPResponse {
        enter()
        let step = recorder.append(.request(.api, call), self), place = trace(call)
        var response = await respond(to: call)
        // The recording, the request log and the socket then share the bytes.
        if step != nil { response.encode() }
        trace(response, at: place, since: response.notes.at)
        recorder.respond(to: step, response, self)
        return response
    }

    /// Carries out a control call.
    func control(_ call: ControlCall) async -> HTTPResponse {
        readClock()
        if call.operation.id == "getRecording" { return ControlResponse.json(recorder.recording.json) }
        // `exec` and `sweep` ask this themselves; it is no use of the world.
        if call.operation.id == "getLogin" { return await carryOut(call) }
        if let response = sweepControl(call) { return response }
        let isReset = call.operation.id == "resetWorld"
        if isReset, instruments.sweep != nil { _ = endWatch() } else { enter() }
        let isRecorded = recorder.isRecording && !Self.unrecorded.contains(call.operation.id)
        let step = isRecorded ? recorder.append(.request(.control, HTTPRequest(repeating: call)), self) : nil
        let place = trace(control: call), before = world.now(wall: wall)
        let response = await carryOut(call)
        trace(response, at: place, since: before)
        recorder.respond(to: step, response, self)
        if isReset, response.status < 400 { recorder.worldWasReset(to: world.options, wall: wall) }
        return response
    }

    /// Takes in a request to a built-in sink.
    func receive(sink: String, _ call: HTTPRequest) -> SinkResponse {
        enter()
        let step = recorder.append(.request(.sink, call), self)
        let answer = world.receive(sink: sink, call: call, wall: wall)
        recorder.respond(to: step, answer.response, self)
        worldChanged()
        return answer
    }

    /// Sends a webhook to its receiver.
    func deliver(_ delivery: Delivery) async -> Delivered {
        let delivered = await exchange(delivery, handed: nil)
        guard delivered.outcome.succeeded, sweepRepeats(delivery) else { return delivered }
        // One after the other: a race between the two would make the sweep's result vary.
        let start = clock.uptime
        let again = await exchange(delivery, handed: nil)
        let row = note(delivery, again, took: clock.uptime - start)
        watch?.repeatedRows.insert(row)
        return delivered
    }

    /// - Parameter handed: The response of the built-in sink that has the webhook already.
    func exchange(_ delivery: Delivery, handed: SinkResponse?) async -> Delivered {
        // Under a frozen clock nothing about a sink depends on the outside.
        if let handed, !handed.takesRealTime { return await Delivered(handed) }
        let step = recorder.append(.webhook(id: delivery.id, url: delivery.url, body: delivery.body), self)
        let delivered: Delivered
        if replay != nil {
            delivered = await recordedOutcome(of: delivery)
        } else if let handed {
            delivered = await Delivered(handed)
        } else if instruments.replay != nil {
            delivered = .notSent
        } else {
            delivered = await send(delivery)
        }
        readClock()
        recorder.respond(to: step, delivered, self)
        return delivered
    }

    /// The core sees one reading of the wall clock per event, the one that is recorded.
    func readClock() { if instruments.replay == nil { wall = max(wall, clock.now) } }

    private func enter() {
        readClock()
        replay?.callsBegun += 1
        joinSweepSession()
    }
}

extension HTTPRequest {
    /// The request that leads to this control call. Headers are left out: one of them is the admin token.
    fileprivate init(repeating call: ControlCall) {
        var path = call.operation.pathTemplate
        var query: [(name: String, value: String)] = []
        for (name, value) in call.parameters.json.objectValue ?? [:] {
            let text = value.stringValue ?? value.text
            if call.operation.pathTemplate.contains("{\(name)}") {
                path = path.replacing("{\(name)}", with: PercentEncoding.segment(text))
            } else {
                query.append((name, text))
            }
        }
        self.init(method: call.operation.method, path: path, query: query)
        switch call.rawBody {
        case .bytes(let bytes): body = bytes
        case .file(let long): file = long
        }
    }
}
