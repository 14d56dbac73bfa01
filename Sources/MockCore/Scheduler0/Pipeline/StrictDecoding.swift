import CivilTime
import WireJSON

/// What the real server's decoder rejects in a body before any rule is applied, including in fields it never uses.
///
/// Measured: observed 1 (M3), observed 9 (F6, F7), observed 11 (E10). The fields are those of server-behaviour 3.1 to 3.3.
struct StrictDecoding {
    let api: Scheduler0

    private static let usedDates = ["startDate", "endDate", "executionTime"]

    /// Decodes the job at the JSON pointer `place`.
    func body(ofJob json: JSON, at place: String = "") throws -> JobBody {
        let fields = try Fields(json, structName: "Job")
        try check(job: fields, at: place)
        return try JobBody(fields: fields)
    }

    private func check(job fields: Fields, at place: String) throws {
        let dates = ["startDate", "endDate", "lastExecutionDate"]
        try check(fields, dates: dates, texts: ["executionId", "deletedBy"], at: place)
    }

    /// The real server returns these errors with 400.
    func check(project fields: Fields) throws {
        try check(fields, texts: ["name", "createdBy", "modifiedBy", "deletedBy"]) { problem in
            api.expects(.projectSyntaxIsBadRequest) ? .projectBodyInvalid(problem.message) : problem
        }
    }

    func check(credential fields: Fields) throws {
        try check(
            fields, dates: ["expiresAt"], texts: ["apiKey", "createdBy", "modifiedBy", "deletedBy", "archivedBy"])
        do { _ = try (fields.strings("scopes"), fields.int("expiresInSeconds")) } catch let problem as Problem {
            try api.refuse(.strictJobDecoding, problem)
        }
    }

    func check(executor fields: Fields) throws {
        try check(fields, texts: ["createdBy", "modifiedBy", "deletedBy"])
    }

    /// Inferred: the real server's errors name the row's type, and their status is 400.
    func check(newAccount fields: Fields) throws {
        try check(fields, ids: ["id"], texts: []) { $0.status == 400 ? $0 : Problem(400, $0.message) }
    }

    func check(testInvocation fields: Fields) throws {
        if let job = fields.value("job"), job.objectValue != nil {
            try check(job: Fields(job, structName: "Job"), at: "/job")
        }
        guard let time = fields.value("executionTime"),
            let (quirk, problem) = fault(inDate: time, "executionTime")
        else { return }
        try api.refuse(quirk, problem, at: "/executionTime")
    }

    /// Checks the named fields, and those that every row has.
    private func check(
        _ fields: Fields, ids: [String] = ["id", "accountId"], dates: [String] = [], texts: [String],
        at place: String = "",
        error realError: (Problem) -> Problem = { $0 }
    ) throws {
        for name in dates + ["dateCreated", "dateModified"] {
            guard let (quirk, problem) = fields.value(name).flatMap({ fault(inDate: $0, name) }) else { continue }
            try api.refuse(quirk, realError(problem), at: "\(place)/\(name)")
        }
        do {
            _ = try (ids.map(fields.uint), texts.map(fields.string))
        } catch let problem as Problem {
            try api.refuse(.strictJobDecoding, realError(problem), at: place)
        }
    }

    private func fault(inDate value: JSON, _ name: String) -> (Quirk, Problem)? {
        guard let text = value.stringValue else {
            return (.strictJobDecoding, Problem(422, "Time.UnmarshalJSON: input is not a JSON string"))
        }
        do throws(Problem) { try GoTime.validate(text) } catch {
            let isIncomplete = Instant(rfc3339: text) == nil && Instant(text: text, in: .utc) != nil
            return (isIncomplete && Self.usedDates.contains(name) ? .datesNeedOffset : .strictJobDecoding, error)
        }
        return nil
    }
}
