extension Scheduler0 {
    /// Returns whether the quirk is on, and otherwise notes a difference. `realBehaviour` describes what the real
    /// server would do. Call it only where the quirk would change the outcome. For a difference in format alone, use
    /// `markTriggered` or `quirks`.
    func isOnElseReport(
        _ quirk: Quirk, when condition: Differences.Condition = .taken, at pointer: String = "",
        _ realBehaviour: @autoclosure () -> String
    ) -> Bool {
        differences.isOnElseReport(quirk, of: quirks, when: condition, at: pointer, realBehaviour)
    }

    /// Returns whether the quirk is on, and if so records that it was triggered. Call it only where the quirk changes
    /// the outcome. Unlike `isOnElseReport`, it reports no difference.
    @discardableResult
    func markTriggered(_ quirk: Quirk) -> Bool { differences.markTriggered(quirk, of: quirks) }

    /// Notes a difference if the quirk is off, for a rule that is applied elsewhere or later.
    func report(_ quirk: Quirk, _ realBehaviour: @autoclosure () -> String) {
        _ = isOnElseReport(quirk, realBehaviour())
    }

    /// Reports what the real server will do later, or what no profile reproduces, unless the quirk was disabled by name.
    func warn(_ quirk: Quirk, at pointer: String = "", _ realBehaviour: String) {
        let isOn = quirks.contains(quirk) && !quirk.isWarningOnly
        if isOn, [.harms, .harmsAboveFirstLevel].contains(quirk.treatment), differences.standing(of: quirk) == .grave {
            return differences.note(quirk, as: .reproducedHarm, when: .taken, at: pointer) { realBehaviour }
        }
        let isReproduced = isOn && quirk.treatment == .reproduced
        differences.note(quirk, isReproduced: isReproduced, when: .taken, at: pointer) { realBehaviour }
    }

    /// Whether the user's server is taken to have the quirk, which is so unless it was disabled by name.
    func expects(_ quirk: Quirk) -> Bool { differences.switches[quirk.name] != false }

    /// Builds the error response, and records the quirks that change its format as triggered.
    func response(to problem: Problem) -> HTTPResponse {
        if problem.allowed != nil { markTriggered(.noAllowHeader) }
        if problem.realServerBody != nil { markTriggered(.errorObjects) }
        if problem.second != nil { markTriggered(.doubleBody) }
        return problem.response(under: quirks)
    }

    /// Under the quirk, closes the connection without a response. Otherwise it reports a difference and returns.
    func breakOff(_ quirk: Quirk, at pointer: String = "") throws {
        if isOnElseReport(quirk, when: .always, at: pointer, "the real server closes the connection without a response")
        {
            throw Problem.noAnswer
        }
    }

    /// Under the quirk, throws the real server's error. So does a world with `likeProduction`, if the request would
    /// otherwise fail the test. In any other case it notes a difference and returns.
    func refuse(_ quirk: Quirk, _ problem: Problem, at pointer: String = "") throws {
        let status = problem.realServerError?.status ?? problem.status
        let message = "the real server returns \(status): \(problem.message)"
        let isGrave = options.respondsLikeProduction && expects(quirk) && differences.standing(of: quirk) == .grave
        let active = isGrave ? [quirk] : quirks
        if differences.isOnElseReport(quirk, of: active, when: .status(status), at: pointer, { message }) {
            throw problem
        }
    }
}
