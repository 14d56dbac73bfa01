import CivilTime
import Scheduler0API
import WireJSON

/// Compares a job's PUT with what a server makes of it whose update replaces the job (`update-replaces-job`).
/// Observed: observed 14 (U1, U2, U3, U4).
struct JobReplacement {
    private let sent: JobBody
    /// The sent dates. A date in year 1 is none, as in Go.
    private let start: Instant?
    private let end: Instant?
    /// The fields that the update sends as empty, null or a date in year 1.
    private let emptied: [String]
    private let stored: StoredJob
    private let api: Scheduler0

    init(_ sent: JobBody, json: JSON, of stored: StoredJob, api: Scheduler0) throws {
        (self.sent, self.stored, self.api) = (sent, stored, api)
        let zone = sent.timezone.flatMap(Zone.init(identifier:)) ?? stored.zone
        start = try Fields.date(sent.startDate.map(GoTime.normalized) ?? "", field: "Job.startDate", in: zone)
        end = try Fields.date(sent.endDate.map(GoTime.normalized) ?? "", field: "Job.endDate", in: zone)
        let isClearing = ["data": sent.data == nil, "endDate": end == nil]
        emptied = ["data", "endDate"].filter { json.objectValue?.keys.contains($0) == true && isClearing[$0] == true }
    }

    /// Throws that server's error if the quirk is on. Otherwise it notes the difference, if there is one.
    func check() throws {
        let (refusal, omitted) = (refusal, omittedFields)
        guard refusal != nil || !omitted.isEmpty else { return }
        let effect =
            refusal.map { "returns 400: \($0.message)" }
            ?? "resets the job's \(omitted.joined(separator: ", ")), which the update omits or empties"
        let sentence =
            "the hosted service probably \(effect) (inferred: the server's code did so before its public copy was patched)"
        let advice = whyNoUpdateIsSafe.map { "No update is safe, because \($0). Delete the job, or create a new one." }
        let isOn = api.advising(advice ?? Quirk.updateReplacesJob.facts.instead) {
            api.meets(.updateReplacesJob, sentence)
        }
        if isOn, let refusal { throw refusal }
    }

    /// Removes from the updated job what that server erases.
    func erase(from values: inout JobValues) {
        guard api.quirks.contains(.updateReplacesJob) else { return }
        values.data = sent.data ?? ""
        values.retryMax = sent.retryMax ?? 0
        if sent.status == nil { values.status = .active }
        if start == nil { (values.startDate, values.startText) = (nil, nil) }
        if end == nil { (values.endDate, values.endText) = (nil, nil) }
    }

    private var refusal: Problem? {
        if sent.spec == nil, start == nil { return .jobNeedsSpecOrStart }
        if isPast(start) { return .jobStartPast }
        return isPast(end) ? .jobEndPast : nil
    }

    private var omittedFields: [String] {
        let fields: KeyValuePairs<String, Bool> = [
            "spec": sent.spec == nil && !stored.spec.isEmpty,
            "data": sent.data == nil && !stored.data.isEmpty,
            "retryMax": sent.retryMax == nil && stored.retryMax != 0,
            "startDate": start == nil && stored.startDate != nil && !isPast(stored.startDate),
            "endDate": end == nil && stored.endDate != nil,
            "status": sent.status == nil && stored.status != .active,
        ]
        return fields.filter(\.value).map(\.key)
    }

    private var whyNoUpdateIsSafe: String? {
        if let field = emptied.first(where: omittedFields.contains) {
            return "only one version clears a job's \(field)"
        }
        if stored.spec.isEmpty, isPast(stored.startDate) { return "this one-time job has started" }
        return isPast(stored.endDate) ? "this job's endDate has passed" : nil
    }

    /// The present instant has passed when a request arrives.
    private func isPast(_ date: Instant?) -> Bool { date.map { $0 <= api.engine.clock.now } ?? false }
}
