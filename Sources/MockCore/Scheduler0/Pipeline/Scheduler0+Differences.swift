extension Scheduler0 {
    /// Returns whether the quirk is on, and notes that it was met. Call it only where the quirk changes the outcome.
    /// The quirk's row decides whether that fails a test or warns. `realBehaviour` says what the real server does here.
    @discardableResult
    func meets(_ quirk: Quirk, at pointer: String = "", _ realBehaviour: @autoclosure () -> String) -> Bool {
        differences.meets(quirk, at: pointer, realBehaviour)
    }

    /// The same call for a quirk that is silent, or of which an earlier step has warned.
    @discardableResult
    func meets(_ quirk: Quirk) -> Bool { differences.meets(quirk) }

    /// Meets the quirk, and throws the real server's error if it is on.
    func refuse(_ quirk: Quirk, _ problem: Problem, at pointer: String = "") throws {
        if meets(quirk, at: pointer, problem.realBehaviour) { throw problem }
    }

    /// Whether the user's server is taken to have the quirk, which is so unless it was switched off by name.
    func expects(_ quirk: Quirk) -> Bool { differences.expects(quirk) }

    /// Runs `body`, and gives the quirks that it meets this advice in place of their own.
    func advising<Value>(_ advice: String, _ body: () throws -> Value) rethrows -> Value {
        try differences.amending({ $0.instead = advice }, body)
    }

    /// Builds the error response, and meets the quirks that change its format.
    func response(to problem: Problem) -> HTTPResponse {
        if problem.allowed != nil { meets(.noAllowHeader) }
        if problem.realServerBody != nil { meets(.errorObjects) }
        if problem.second != nil { meets(.doubleBody) }
        return problem.response(under: quirks)
    }
}
