extension Scheduler0 {
    /// Whether to do as the real server does. Without the quirk it reports what would have happened there, so ask only
    /// where that would have been something else; what differs in form only is asked of `quirks`.
    func follows(
        _ quirk: Quirk, when condition: Differences.Condition = .taken, at pointer: String = "",
        _ there: @autoclosure () -> String
    ) -> Bool {
        differences.follows(quirk, of: quirks, when: condition, at: pointer, there)
    }

    /// Whether the quirk is on, at a place where it changes something. Unlike `follows`, it reports no difference.
    @discardableResult
    func meets(_ quirk: Quirk) -> Bool { differences.meets(quirk, of: quirks) }

    /// The error response, with the quirks of its format counted as met.
    func response(to problem: Problem) -> HTTPResponse {
        if problem.allowed != nil { meets(.noAllowHeader) }
        if problem.objectThere != nil { meets(.errorObjects) }
        if problem.second != nil { meets(.doubleBody) }
        return problem.response(under: quirks)
    }

    /// Answers nothing, as the real server does where its handler breaks off. Without the quirk the request goes on.
    func breakOff(_ quirk: Quirk, at pointer: String = "") throws {
        if follows(quirk, when: .always, at: pointer, "the real server closes the connection without a response") {
            throw Problem.noAnswer
        }
    }

    /// Refuses as the real server does. Without the quirk the request goes on, and a difference is reported.
    func refuse(_ quirk: Quirk, _ problem: Problem, at pointer: String = "") throws {
        let status = problem.there?.status ?? problem.status
        let words = "the real server returns \(status): \(problem.words)"
        if follows(quirk, when: .status(status), at: pointer, words) { throw problem }
    }
}
