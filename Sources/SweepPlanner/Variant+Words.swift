import CivilTime

extension Variant {
    /// The event in plain words.
    func words(route: String?, _ catalogue: FaultCatalogue) -> String {
        let call = route ?? "the request", summary = catalogue.fault(of: self)?.summary ?? ""
        return switch self {
        case .request(Self.responseLost, _, _): "\(call) was carried out, but its response was lost"
        case .request(Self.transient503, _, _): "\(call) returned 503 once"
        case .request(Self.taskRepeated, _, _): "The task behind \(call) was repeated, so each job exists twice"
        case .request(let fault, _, _): "\(call) met the fault \(fault): \(summary)"
        case .work(let fault, let number): "Run \(number) met the fault \(fault): \(summary)"
        case .webhookTwice: "A webhook arrived twice"
        case .start(let event, let start): "The test started \(event.words) (\(start))"
        }
    }

    /// What usually fixes a failure under this variant.
    func remedy(route: String?) -> String {
        switch self {
        case .request(Self.responseLost, _, _) where route?.hasPrefix("DELETE ") == true:
            "When a retried DELETE finds nothing (404, or 400 on the real server), treat it as done."
        case .request(Self.responseLost, _, _):
            "A connection error does not mean that the write failed. Look for its result (by name, or by a key in the "
                + "job's data) before you retry or give up."
        case .request(Self.transient503, _, _):
            "Retry only the failed request, or report the error. Do not treat a 503 as success or as an empty result."
        case .request(Self.taskRepeated, _, _):
            "Put a unique key in each job's data. After creating, list the jobs and delete extra ones with that key."
        case .webhookTwice, .work("duplicate-run", _):
            "Make the handler idempotent: ignore a webhook whose job ID and lastExecutionDateTime you have handled."
        case .request, .work: "Handle this event, or accept the finding if the application need not survive it."
        case .start(.monthEnd, _):
            "Not every month has days 29 to 31. Clamp the day, and add days and months with a calendar library."
        case .start(.leapDay, _): "Most years have no 29 February. Use 28 February or 1 March in those years."
        case .start:
            "Send the local time and the user's IANA time zone instead of converting to UTC. A local day is not always "
                + "24 hours, and a time between 01:00 and 03:00 may be skipped."
        }
    }
}

extension CalendarEvent {
    fileprivate var words: String {
        switch self {
        case .monthEnd: "on the last day of a month"
        case .leapDay: "on 29 February"
        case .europeSpring: "just before daylight saving time begins in Europe"
        case .europeAutumn: "just before daylight saving time ends in Europe"
        case .usSpring: "just before daylight saving time begins in the US"
        case .usAutumn: "just before daylight saving time ends in the US"
        case .neutral: "on a neutral date"
        }
    }
}
