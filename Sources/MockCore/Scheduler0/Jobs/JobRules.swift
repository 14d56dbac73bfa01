import CivilTime
import Cron
import Scheduler0API

/// The rules of a job's fields, checked in the order of the real server: spec, timezone, executor, data, start, end,
/// retries, status.
///
/// Read in source: server-behaviour 4.4, row 5. Documented: product decisions, Jobs (the rules that quirks change).
struct JobRules {
    let api: Scheduler0
    let features: Set<Feature>
    let account: Int64
    private var returnedDates: ReturnedDates?

    init(api: Scheduler0, account: Int64, _ db: Database) throws {
        self.api = api
        self.account = account
        features = try Features.held(by: account, db)
    }

    init(_ request: Request) throws {
        try self.init(api: request.api, account: request.accountID, request.db)
        returnedDates = ReturnedDates(request: request)
    }

    /// The fields that the request sent, and their JSON pointer. Some rules apply only to sent fields or only to new
    /// jobs, because stored values were validated earlier.
    private struct SentFields {
        let body: JobBody
        let place: String
        let isNew: Bool
    }

    func check(new body: JobBody, at place: String = "") throws -> JobValues {
        do { return try check(body, SentFields(body: body, place: place, isNew: true)) } catch let problem as Problem {
            let skips = "the real server does not validate the jobs of the System account"
            guard account == Accounts.systemID,
                api.meets(.systemAccountUnchecked, at: place, skips)
            else { throw problem }
            return JobValues(unchecked: body)
        }
    }

    /// `body` is the whole job after the update, and `changes` has only the fields that the request sent.
    func check(_ body: JobBody, changes: JobBody) throws -> JobValues {
        try check(body, SentFields(body: changes, place: "", isNew: false))
    }

    private func check(_ body: JobBody, _ sent: SentFields) throws -> JobValues {
        if let spec = body.spec { try check(spec: spec, sent, isActive: body.status != JobStatus.inactive.rawValue) }
        if body.spec == nil, body.startDate == nil { throw Problem.jobNeedsSpecOrStart }
        guard let name = body.timezone, name != "Local", let zone = Zone(identifier: name) else {
            throw Problem.jobTimezoneInvalid(body.timezone ?? "")
        }
        if sent.isNew, body.executorID == nil {
            try api.refuse(.executorRequired, .jobExecutorRequired, at: "\(sent.place)/executorId")
        }
        try check(data: body.data ?? "")
        let dates = JobDates(api: api, zone: zone, place: sent.place, returned: returnedDates)
        let start = try dates.read(body.startDate, "startDate", isSent: sent.body.startDate != nil)
        let end = try dates.read(body.endDate, "endDate", isSent: sent.body.endDate != nil)
        if body.spec == nil, start == nil { throw Problem.jobNeedsSpecOrStart }
        if sent.isNew, let start {
            try refusePast(dates.onRealServer(start, sentAs: body.startDate), .jobStartPast, "startDate", sent)
        }
        if sent.isNew, let end {
            try refusePast(dates.onRealServer(end, sentAs: body.endDate), .jobEndPast, "endDate", sent)
        }
        if let start, let end, end.instant < start.instant { throw Problem.jobEndBeforeStart }
        return JobValues(
            projectID: body.projectID ?? 0, executorID: body.executorID, spec: body.spec ?? "", data: body.data ?? "",
            startDate: start?.instant, endDate: end?.instant,
            timezone: name, timezoneOffset: body.timezoneOffset ?? 0,
            retryMax: try check(retryMax: body.retryMax ?? 0, sent), status: try check(status: body.status),
            createdBy: body.createdBy ?? "", startText: dates.storedText(of: start), endText: dates.storedText(of: end))
    }

    // MARK: Spec

    /// Validates a spec, and reports a difference if the real server would read it differently.
    /// Read in source: server-behaviour 6.1.
    private func check(spec text: String, _ sent: SentFields, isActive: Bool) throws {
        if api.timetables.isPortable(text) { return }
        let isSent = sent.body.spec != nil
        // A held job can be changed, although its spec is invalid for now.
        if !isSent, RereadSpecs.needsOtherQuirks(text, than: api.quirks) { return }
        let spec = isSent ? try? api.quirks.cronSpec(text) : api.timetables.spec(text)
        let secondsFirst = try? api.quirks.union([.cronSecondsFirst]).cronSpec(text)
        let realServerAccepts = (try? Profile.server.quirks.cronSpec(text)) != nil
        let place = "\(sent.place)/spec"
        if isSent, realServerAccepts != (secondsFirst != nil) {
            let message = "spec `\(text)`: the real server \(realServerAccepts ? "accepts" : "rejects") this spelling"
            api.meets(.cronLibrarySyntax, at: place, message)
        } else if isSent || sent.body.status != nil {
            let isOn = api.quirks.contains(.cronSecondsFirst)
            let documented = isOn ? try? api.quirks.without(.cronSecondsFirst).cronSpec(text) : spec
            // For an inactive job it only matters whether the spec is accepted.
            if isActive || documented == nil || secondsFirst == nil {
                try compare(text, documented, secondsFirst, at: place)
            }
        }
        let isDocumentedSyntax = (try? api.quirks.without(.cronLibrarySyntax).cronSpec(text)) != nil
        if isSent, isDocumentedSyntax != (spec != nil) {
            let message = "spec `\(text)`: the real server \(spec == nil ? "rejects" : "accepts") this spelling"
            api.meets(.cronLibrarySyntax, at: place, message)
        }
        if spec == nil { throw Problem.jobSpecInvalid(text) }
    }

    /// Reports a spec in a seed that the real server reads differently.
    func report(seededSpec text: String) {
        let documented = try? api.quirks.without(.cronSecondsFirst).storedCronSpec(text)
        let secondsFirst = try? api.quirks.union([.cronSecondsFirst]).storedCronSpec(text)
        if documented != secondsFirst { report(text, documented, secondsFirst, at: "") }
    }

    private func compare(_ text: String, _ spec: CronSpec?, _ onRealServer: CronSpec?, at place: String) throws {
        if onRealServer == spec { return }
        // No client is to blame for a spec that the mock itself has suggested, or that only the real server can read.
        if spec == nil || api.quirkState.promptSpecs.contains(text) {
            return api.differences.amending(
                { $0.verdict = .warns }, { report(text, spec, onRealServer, at: place) })
        }
        if onRealServer == nil, api.quirks.contains(.fiveFieldsRefused), api.expects(.cronSecondsFirst) {
            try api.refuse(.fiveFieldsRefused, .jobSpecInvalid(text), at: place)
        }
        report(text, spec, onRealServer, at: place)
    }

    private func report(_ text: String, _ spec: CronSpec?, _ onRealServer: CronSpec?, at place: String) {
        api.meets(.cronSecondsFirst, at: place, reading(of: text, spec, onRealServer))
    }

    private func reading(of text: String, _ spec: CronSpec?, _ onRealServer: CronSpec?) -> String {
        guard let onRealServer else { return Problem.jobSpecInvalid(text).realBehaviour }
        let fields = zip(CronField.allCases, text.split(separator: " ")).map { "\($0.rawValue) \($1)" }
        let reading = "spec `\(text)`: the real server reads seconds first (\(fields.joined(separator: ", ")))"
        guard let often = onRealServer.runsADay, let spec, let oftenHere = spec.runsADay else {
            return "\(reading) and accepts it"
        }
        var times: String {
            guard spec.matchesEveryDay, onRealServer.matchesEveryDay else {
                return days(of: text, onRealServer: onRealServer)
            }
            return often == oftenHere ? "at other times" : "\(often) times a day, not \(oftenHere)"
        }
        let same = fields.count == 5 ? "; `0 \(text)` is the same in both" : ""
        return "\(reading) and would run it \(times)\(same)"
    }

    /// Describes both readings of a spec that skips days, for which a count of runs a day would mislead.
    private func days(of text: String, onRealServer: CronSpec) -> String {
        let message = SpecWords.phrase(text, secondsFirst: true)
        let next = onRealServer.next(after: api.engine.clock.now, in: .utc).map { "next on \($0.rfc3339().prefix(10))" }
        let other = api.quirks.contains(.cronSecondsFirst) ? "as documented" : "here"
        return (message == text ? "on other days" : message) + ", \(next ?? "which is never"); \(other) it runs "
            + SpecWords.phrase(text, secondsFirst: false)
    }

    // MARK: Data and dates

    /// The limit is 3072 bytes, or 1 MiB with feature 2.
    private func check(data: String) throws {
        let isLarge = features.contains(.payloadOneMegabyte)
        let limit = isLarge ? 1_048_576 : 3072
        guard data.utf8.count <= limit else {
            throw Problem.jobDataTooLarge(bytes: data.utf8.count, limit: isLarge ? "1MB" : "3KB")
        }
    }

    /// A date that is past only on the world's clock is accepted with a warning, because a test that has moved that
    /// clock ahead may still compute its dates from the real one.
    private func refusePast(_ date: Instant, _ problem: Problem, _ name: String, _ sent: SentFields) throws {
        let clock = api.engine.clock
        let pointer = "\(sent.place)/\(name)"
        // A client has read its clock before the request, so that instant has passed when the request arrives.
        let isPresent = date == clock.now || (clock.wall - .minutes(1)...clock.wall).contains(date)
        if returnedDates != nil && isPresent || date < min(clock.now, clock.wall) {
            return try api.refuse(.pastDatesRefused, problem, at: pointer)
        }
        guard date < clock.now, api.expects(.pastDatesRefused) else { return }
        let cause = "the two clocks differ: the date is past for the world but not for the wall clock"
        let advice =
            "Compute dates from the world's time: the X-Mock-Now header of a webhook, GET /__admin/clock, "
            + "follow_clock() in a running application, or sync_time=True in pytest."
        api.shared.hasDateOfRealClock = true
        api.shared.hints.append("\(cause). \(advice)")
        let sentence =
            "\(cause) (\(name) is \(date); the world is at \(clock.now)), and the real server rejects past dates"
        api.differences.note(
            Difference(name: Quirk.pastDatesRefused.name, pointer: pointer, sentence: sentence, instead: advice))
    }

    // MARK: Retries and status

    /// Documented: 0 to 15. Read in source: 3, or 15 with feature 1.
    private func check(retryMax: Int64, _ sent: SentFields) throws -> Int64 {
        if retryMax < 0, sent.body.retryMax != nil {
            let stores = "the real server stores the retryMax \(retryMax)"
            guard api.meets(.negativeRetriesAccepted, at: "\(sent.place)/retryMax", stores)
            else { throw Problem.jobRetryMaxNegative }
        }
        if retryMax > 3, !features.contains(.retryMaxByFive), sent.body.retryMax != nil {
            try api.refuse(.retryMaxThree, .jobRetryMax(limit: 3), at: "\(sent.place)/retryMax")
        }
        guard retryMax <= 15 else { throw Problem.jobRetryMax(limit: 15) }
        return retryMax
    }

    private func check(status: String?) throws -> JobStatus {
        guard let status else { return .active }
        guard let known = JobStatus(rawValue: status) else { throw Problem.jobStatusInvalid }
        return known
    }
}

extension CronSpec {
    fileprivate var matchesEveryDay: Bool { fieldValues?.dropFirst(2).map(\.count) == [31, 12, 7] }
}
