import CivilTime
import WireJSON

/// What the real server's decoder rejects in a job before any rule is applied, including in fields it never uses.
///
/// Measured: observed 1 (M3). The fields are those of server-behaviour 3.3.
struct JobDecoding {
    let api: Scheduler0

    private static let usedDates = ["startDate", "endDate"]
    private static let dates = usedDates + ["lastExecutionDate", "dateCreated", "dateModified"]

    /// Decodes the job at the JSON pointer `place`.
    func body(_ json: JSON, at place: String = "") throws -> JobBody {
        let fields = try Fields(json, structName: "Job")
        for name in Self.dates {
            if let value = fields.value(name) { try check(date: value, name, at: "\(place)/\(name)") }
        }
        do {
            _ = try (fields.uint("id"), fields.uint("accountId"))
            _ = try (fields.string("executionId"), fields.string("deletedBy"))
        } catch let problem as Problem {
            try api.refuse(.strictJobDecoding, problem, at: place)
        }
        return try JobBody(fields: fields)
    }

    private func check(date value: JSON, _ name: String, at pointer: String) throws {
        guard let text = value.stringValue else {
            let problem = Problem(422, "Time.UnmarshalJSON: input is not a JSON string")
            return try api.refuse(.strictJobDecoding, problem, at: pointer)
        }
        do throws(Problem) { try GoTime.validate(text) } catch {
            let isIncomplete = Instant(rfc3339: text) == nil && Instant(text: text, in: .utc) != nil
            let quirk: Quirk = isIncomplete && Self.usedDates.contains(name) ? .datesNeedOffset : .strictJobDecoding
            try api.refuse(quirk, error, at: pointer)
        }
    }
}
