import MockCore
import Testing
import WireJSON

/// An accepted request gets a difference only if the real server would behave differently. Each quirk's scenario is
/// repeated with one more thing wrong or missing in a request.
@Suite struct FalseDifferenceTests {
    private typealias Step = TestWorld.Step

    /// What a client sees of a scenario.
    private struct Outcome {
        var responses: [HTTPResponse] = []
        var seen: [String] = []
        var differences: [String] = []
    }

    private func world(for quirk: Quirk) throws -> TestWorld {
        try TestWorld {
            ($0.profile, $0.apiLevel, $0.deliveries) = (.documented, .v1_0, .simulated)
            if quirk == .systemAccountUnchecked { $0.seed = .empty }
        }
    }

    /// - Parameter change: Settings that apply from the step with this index on.
    private func outcome(of steps: [Step], _ quirk: Quirk, change: (index: Int, to: JSON)? = nil) throws -> Outcome {
        let test = try world(for: quirk)
        var outcome = Outcome()
        for (index, step) in steps.enumerated() {
            // A state that the scenario loads has settings of its own.
            if let change, index >= change.index, index == change.index || steps[index - 1].loadsState {
                #expect(test.control("PUT", "settings", change.to).status == 200)
            }
            var response = HTTPResponse.pageNotFound
            switch step {
            case .api(let request): response = test.world.handle(request, wall: test.wall).now ?? response
            case .advance(let duration): outcome.seen.append(try test.advance(by: duration)["fired"]?.text ?? "")
            case .control(let request) where request.method == "GET" && request.path == "/state": break
            case .control(let request):
                let path = String(request.path.dropFirst())
                response = test.control(request.method, path, try? JSON.parse(request.body), query: request.query)
            }
            outcome.responses.append(response)
            outcome.seen.append("\(response.status) \(response.text)")
        }
        outcome.differences = test.differences
        // Some differences show only in the execution log or in later runs.
        outcome.seen.append(test.control("GET", "state").json["executions"]?.text ?? "")
        if quirk == .repeatedHourRunsTwice { outcome.seen.append(test.explain(1, count: 366).text) }
        return outcome
    }

    /// The request with each field left out, and with each of some wrong values.
    private func variations(of request: HTTPRequest) -> [HTTPRequest] {
        var varied = request
        guard let body = try? JSON.parse(request.body), let fields = (body[0] ?? body).objectValue else { return [] }
        let wrong: JSONObject =
            request.path.hasPrefix("/api/v1/jobs")
            ? ["retryMax": -1, "executorId": 99, "status": "inactive", "endDate": "2026-01-01T01:00:00Z"]
            : ["locale": "xx"]
        let changes: [(String, JSON?)] = fields.keys.map { ($0, .none) } + wrong.map { ($0.key, $0.value) }
        return changes.map { key, value in
            var changed = fields
            changed[key] = value
            varied.body = (body.arrayValue == nil ? JSON.object(changed) : [.object(changed)]).serialized()
            return varied
        }
    }

    /// Only a server retries a test invocation, so the recorded timelines test that warning.
    @Test(
        arguments: Quirk.allCases.filter {
            $0.facts.isReported && $0.facts.evidence != .flask && $0.facts.reproduced != .never
                && $0 != .testInvokeRetries && $0.warnedAs == $0
        })
    func aReportedDifferenceShowsInTheBehaviour(_ quirk: Quirk) throws {
        let scenario = try world(for: quirk)
        _ = try scenario.meet(quirk)
        var reported = 0
        for (index, step) in scenario.steps.enumerated() {
            guard case .api(let original) = step else { continue }
            for request in [original] + variations(of: original) {
                var steps = scenario.steps
                steps[index] = .api(request)
                let here = try outcome(of: steps, quirk)
                guard request.body == original.body || here.responses[index].status < 400 else { continue }
                let sent: Comment = "\(request.path) \(request.query) \(String(decoding: request.body, as: UTF8.self))"
                guard here.differences.contains(quirk.name) else { continue }
                reported += 1
                let there = try outcome(of: steps, quirk, change: (0, ["quirks": .object([quirk.name: true])]))
                #expect(there.seen != here.seen, sent)
            }
        }
        #expect(reported > 0)
    }
}

extension TestWorld.Step {
    fileprivate var loadsState: Bool {
        if case .control(let request) = self { request.method == "PUT" && request.path == "/state" } else { false }
    }
}
