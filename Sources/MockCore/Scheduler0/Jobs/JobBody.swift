import CivilTime
import Cron
import Scheduler0API
import WireJSON

/// The fields of a job in a request. A field is nil if it is absent, an empty string or an ID of 0, as in Go.
struct JobBody: Hashable {
    var projectID: Int64?
    var executorID: Int64?
    var spec: String?
    var data: String?
    var startDate: String?
    var endDate: String?
    var timezone: String?
    var timezoneOffset: Int64?
    var retryMax: Int64?
    var status: String?
    var createdBy: String?
    var modifiedBy: String?

    init() {}

    init(_ json: JSON) throws { try self.init(fields: Fields(json, structName: "Job")) }

    init(fields: Fields) throws {
        projectID = try fields.uint("projectId").flatMap { $0 == 0 ? nil : $0 }
        executorID = try fields.uint("executorId").flatMap { $0 == 0 ? nil : $0 }
        spec = try fields.text("spec")
        data = try fields.text("data")
        startDate = try fields.text("startDate")
        endDate = try fields.text("endDate")
        timezone = try fields.text("timezone")
        timezoneOffset = try fields.int("timezoneOffset")
        retryMax = try fields.int("retryMax")
        status = try fields.text("status")
        createdBy = try fields.text("createdBy")
        modifiedBy = try fields.text("modifiedBy")
    }

    /// The same body as JSON, for the input of the task that creates the job.
    var json: JSON {
        var object = JSONObject()
        func add(_ key: String, _ value: JSON?) { if let value { object.append(key, value) } }
        add("projectId", projectID.map(JSON.int))
        add("spec", spec.map(JSON.string))
        add("data", data.map(JSON.string))
        add("executorId", executorID.map(JSON.int))
        add("startDate", startDate.map(JSON.string))
        add("endDate", endDate.map(JSON.string))
        add("timezone", timezone.map(JSON.string))
        add("timezoneOffset", timezoneOffset.map(JSON.int))
        add("retryMax", retryMax.map(JSON.int))
        add("status", status.map(JSON.string))
        add("createdBy", createdBy.map(JSON.string))
        return .object(object)
    }
}

/// The fields of a job that a client can set, after validation.
struct JobValues {
    var projectID: Int64
    var executorID: Int64?
    var spec: String
    var data: String
    var startDate: Instant?
    var endDate: Instant?
    var timezone: String
    var timezoneOffset: Int64
    var retryMax: Int64
    var status: JobStatus
    var createdBy: String
    /// The dates as the real server writes them. Without a text, a date has the offset of the job's time zone.
    var startText: String?
    var endText: String?

    var zone: Zone { Zone(identifier: timezone) ?? .utc }
    var writtenStart: WrittenDate? {
        startText.flatMap(WrittenDate.init) ?? startDate.map { WrittenDate($0, in: zone) }
    }
    var writtenEnd: WrittenDate? { endText.flatMap(WrittenDate.init) ?? endDate.map { WrittenDate($0, in: zone) } }
}

extension JobValues {
    /// Converts a body without validating it, as the real server does for the System account. Invalid dates are unset.
    init(unchecked body: JobBody) {
        func date(_ text: String?) -> Instant? { text.flatMap(Instant.init(rfc3339:)) }
        func written(_ text: String?) -> String? { text.flatMap(WrittenDate.init)?.text }
        self.init(
            projectID: body.projectID ?? 0, executorID: body.executorID, spec: body.spec ?? "", data: body.data ?? "",
            startDate: date(body.startDate),
            endDate: date(body.endDate), timezone: body.timezone ?? "", timezoneOffset: body.timezoneOffset ?? 0,
            retryMax: max(0, body.retryMax ?? 0), status: JobStatus(rawValue: body.status ?? "") ?? .active,
            createdBy: body.createdBy ?? "", startText: written(body.startDate), endText: written(body.endDate))
    }
}
