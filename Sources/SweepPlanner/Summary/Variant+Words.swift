import CivilTime

extension Variant {
    static let remedyForMissingRecord =
        "A webhook can be for a record that is gone, or for a job that you do not know. Respond with 2xx to those."

    /// The event in plain words.
    func title(route: String?, _ catalogue: FaultCatalogue) -> String {
        let call = route ?? "the request"
        switch self {
        case .request(let event, _, _):
            return Self.words(of: event).title.replacing("CALL", with: call)
        case .work(let fault, let number):
            return Self.words(of: fault).title.replacing("NUMBER", with: String(number))
        case .test(let event): return Self.words(of: event.rawValue).title
        case .realServer(let names, _):
            let facts = (names ?? []).compactMap { catalogue.quirk($0)?.summary }
            return facts.isEmpty ? "The server had the real server's quirks" : facts.joined(separator: " ")
        case .start(let event, let start): return "The test started \(event.phrase) (\(start))"
        case .dependency(let name, _): return "\(name) failed once while a webhook was being handled"
        case .checkingHandler(let base):
            let event = base.title(route: route, catalogue)
            return "\(event)\(event.hasSuffix(".") ? "" : ".") Then the handler failed every attempt of a run"
        case .checkingRepeat: return base.title(route: route, catalogue)
        }
    }

    /// What usually fixes a failure under this variant.
    func remedy(route: String?, _ catalogue: FaultCatalogue) -> String {
        switch self {
        case .request(Self.responseLost, let operation, _) where route?.hasPrefix("DELETE ") == true:
            "When a retried DELETE finds nothing (\(Self.statusOfSecondDelete(operation))), treat it as done."
        case .request(let event, OperationID.reportExecutions, _)
        where [Self.responseLost, Self.transient503, Self.outage].contains(event):
            "Keep a row until the server has confirmed it, and send it again with the same uniqueId. The server keeps "
                + "duplicates, so count executions by uniqueId."
        case .checkingRepeat: "Respond with 2xx to a webhook that you have already handled."
        case .request(let event, OperationID.deleteJob, _) where [Self.transient503, Self.outage].contains(event):
            Self.words(of: event).remedy + " The old job may still run, so also let the handler ignore its webhook."
        case .dependency:
            "Respond with a 5xx status when the work has failed, and mark it as done only after it has succeeded."
        case .checkingHandler:
            "Fix the handler's error. The server gives a run up after its last attempt, so that run's work is lost."
        case .request(let event, _, _), .work(let event, _): Self.words(of: event).remedy
        case .test(let event): Self.words(of: event.rawValue).remedy
        case .realServer(nil, _): "Run the test under the profile `server`, and see `scheduler0-mock differences`."
        case .realServer(let names?, _): names.compactMap { catalogue.quirk($0)?.remedy }.joined(separator: " ")
        case .start(.monthEnd, _):
            "Not every month has days 29 to 31. Clamp the day, and add days and months with a calendar library."
        case .start(.leapDay, _): "Most years have no 29 February. Use 28 February or 1 March in those years."
        case .start:
            "Send the local time and the user's IANA time zone instead of converting to UTC. A local day is not always "
                + "24 hours, and a time between 01:00 and 03:00 may be skipped."
        }
    }

    /// Describes the status of a DELETE for something that is already deleted. `differences` lists the quirks
    /// that make the real server's status differ from the documented one.
    private static func statusOfSecondDelete(_ operation: String) -> String {
        switch operation {
        case OperationID.deleteJob: "404 as documented; the real server returns 204"
        case "deleteExecutor", "deleteCredential": "404, or 400 on the real server"
        default: "404"
        }
    }

    private static func words(of event: String) -> EventWords {
        let name = ["reset": responseLost, "status": transient503][event] ?? event
        return EventWords.byEvent[name] ?? EventWords(event, "Report the failure, or accept the finding.")
    }
}

extension CalendarEvent {
    fileprivate var phrase: String {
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
