extension Scheduler0 {
    /// Returns whether the quirk is on, and otherwise notes a difference. `there` describes what the real server would
    /// do. Call it only where the quirk would change the outcome. For a difference in format alone, use `markTriggered`
    /// or `quirks`.
    func isOnElseReport(
        _ quirk: Quirk, when condition: Differences.Condition = .taken, at pointer: String = "",
        _ there: @autoclosure () -> String
    ) -> Bool {
        differences.isOnElseReport(quirk, of: quirks, when: condition, at: pointer, there)
    }

    /// Returns whether the quirk is on, and if so records that it was triggered. Call it only where the quirk changes
    /// the outcome. Unlike `isOnElseReport`, it reports no difference.
    @discardableResult
    func markTriggered(_ quirk: Quirk) -> Bool { differences.markTriggered(quirk, of: quirks) }

    /// Builds the error response, and records the quirks that change its format as triggered.
    func response(to problem: Problem) -> HTTPResponse {
        if problem.allowed != nil { markTriggered(.noAllowHeader) }
        if problem.objectThere != nil { markTriggered(.errorObjects) }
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

    /// Under the quirk, throws the real server's error. Otherwise it notes a difference and returns.
    func refuse(_ quirk: Quirk, _ problem: Problem, at pointer: String = "") throws {
        let status = problem.there?.status ?? problem.status
        let words = "the real server returns \(status): \(problem.words)"
        if isOnElseReport(quirk, when: .status(status), at: pointer, words) { throw problem }
    }
}
