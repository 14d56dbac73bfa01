import CivilTime
import Scheduler0API
import WireJSON

/// Merges the body of `PUT /jobs/{id}` into the stored job. Observed: observed 6 (R2, R8, R11, R18).
struct JobChange {
    /// The sent fields that take effect.
    private(set) var body: JobBody
    /// The dateModified that the request has chosen.
    private(set) var date: Instant?
    private let stored: StoredJob
    private let api: Scheduler0

    init(_ sent: JobBody, json: JSON, of stored: StoredJob, api: Scheduler0) throws {
        body = sent
        self.stored = stored
        self.api = api
        let fields = try Fields(json, structName: "Job")
        if fields.value("executorId") == 0 {
            try api.refuse(.zeroIsAValue, .jobUpdateExecutorForeign, at: "/executorId")
        }
        // A date in year 1 is none, as in Go. Observed: observed 15.
        for date in [\JobBody.startDate, \.endDate] where body[keyPath: date]?.hasPrefix("0001-01-01T00:00:00") == true
        { body[keyPath: date] = nil }
        skipZeroValues()
        skipReturnedDates()
        date = fields.writtenDate("dateModified")?.instant
        let changesReadOnlyField = date != nil || (body.createdBy ?? stored.createdBy) != stored.createdBy
        if changesReadOnlyField, !api.meets(.updateStoresReadOnlyFields) {
            date = nil
            body.createdBy = nil
        }
    }

    private mutating func skipZeroValues() {
        func keeps(_ name: String, _ value: Int64) -> Bool {
            api.meets(.updateSkipsZeroValues, at: "/\(name)", "on the real server \(name) stays \(value)")
        }
        if body.retryMax == 0, stored.retryMax != 0, keeps("retryMax", stored.retryMax) { body.retryMax = nil }
        guard body.timezone == nil, let offset = body.timezoneOffset, offset != stored.timezoneOffset else { return }
        if keeps("timezoneOffset", stored.timezoneOffset) { body.timezoneOffset = nil }
    }

    /// A client may send back a date that it has read. It ends in `Z` only because the mock writes it so.
    private mutating func skipReturnedDates() {
        guard api.expects(.datesKeepOffset), !api.quirks.contains(.datesKeepOffset) else { return }
        func isReturned(_ text: String?, _ date: Instant?) -> Bool {
            guard let text, let date else { return false }
            return text.hasSuffix("Z") && Instant(rfc3339: text) == date
        }
        if isReturned(body.startDate, stored.startDate) { body.startDate = nil }
        if isReturned(body.endDate, stored.endDate) { body.endDate = nil }
    }

    /// The whole job after the change, not yet validated.
    func merged() -> JobBody {
        var merged = body
        merged.executorID = body.executorID ?? stored.executorID
        merged.spec = body.spec ?? (stored.spec.isEmpty ? nil : stored.spec)
        merged.data = body.data ?? stored.data
        // The real server has stored the time of creation, in `Z`. Observed: observed 9 (F1).
        let created = api.quirks.contains(.firstRunAtOnce) ? stored.dateCreated.rfc3339() : nil
        merged.startDate = body.startDate ?? stored.writtenStart?.text ?? created
        merged.endDate = body.endDate ?? stored.writtenEnd?.text
        merged.timezoneOffset = body.timezoneOffset ?? (body.timezone == nil ? stored.timezoneOffset : nil)
        merged.timezone = body.timezone ?? stored.timezone
        merged.retryMax = body.retryMax ?? stored.retryMax
        merged.status = body.status ?? stored.status.rawValue
        merged.createdBy = body.createdBy ?? stored.createdBy
        return merged
    }
}
