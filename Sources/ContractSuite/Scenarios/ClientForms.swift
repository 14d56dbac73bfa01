import ContractReport
import Scheduler0API
import Scheduler0Client
import WireJSON

/// Sends valid requests as everyday clients write them, which is not how the suite's own client does.
///
/// The real server stored dates with decimals (recording `zones-and-dates-1`), needed no `Content-Type` at all
/// (`logins`), and reads bodies with Go's JSON decoder (server-behaviour 4).
struct ClientForms {
    private typealias Request = SampleRows.Request

    private let rows: SampleRows

    static func check(_ test: TestContext) async throws(Stop) {
        guard let rows = try await test.check("a row of each kind can be created", nil, { try await SampleRows(test) })
        else { return }
        let forms = ClientForms(rows: rows)
        try await forms.checkDates()
        try await forms.checkEscapes()
        try await forms.checkChunks()
        try await forms.checkCharset()
    }

    /// JavaScript's `toISOString` and Python's `isoformat`.
    private func checkDates() async throws(Stop) {
        for (unit, ending) in [("milliseconds", ".123Z"), ("microseconds", ".123456+00:00")] {
            for request in [rows.creation(like: rows.job), rows.update(of: rows.localJob)] {
                for (field, time) in [("startDate", "2099-01-02T09:00:00"), ("endDate", "2099-06-01T09:00:00")] {
                    try await expectAccepted(
                        request.with([field: .string(time + ending)]), like: request.with([field: .string(time + "Z")]),
                        "\(unit) in \(field)", value: "the date \(time + ending)")
                }
            }
        }
    }

    /// Python escapes all but ASCII and adds spaces. Go escapes `<`, `>` and `&`, and ends with a line break.
    private func checkEscapes() async throws(Stop) {
        for (row, field) in [(rows.project, "description"), (rows.job, "data")] {
            let usual = rows.creation(like: row).with([field: "<ü🙂"])
            var request = usual
            request.encode = {
                $0.prettyPrinted().replacing("<", with: #"\u003c"#).replacing("ü🙂", with: #"\u00fc\ud83d\ude42"#) + "\n"
            }
            try await expectAccepted(request, like: usual, "escapes and white space", value: "any valid JSON")
        }
    }

    /// A client that streams its body sends no length. The real server is Go's `net/http`, which reads both forms.
    private func checkChunks() async throws(Stop) {
        for row in [rows.project, rows.executor, rows.job] {
            try await expectEffectOfChunks { rows.creation(like: row) }
        }
        for row in [rows.project, rows.executor, rows.localJob] {
            try await expectEffectOfChunks { rows.update(of: row) }
        }
    }

    /// - Parameter write: Returns a request with new values at each call.
    private func expectEffectOfChunks(_ write: () -> Request) async throws(Stop) {
        let test = rows.test
        var request = write()
        request.isChunked = true
        try await test.check("\(request.operationID) reads a chunked body", request.operationID) {
            let response = try await rows.send(request)
            // This check's message has the remedy, whoever has refused the chunks.
            if (400..<500).contains(response.status) || response.status == 501 { test.recorder.ignoreLastResponse() }
            if [411, 501].contains(response.status) {
                throw test.skipped(because: "the server refuses a chunked body with \(response.status)")
            }
            if try await hasEffect(request, response) { return }
            do {
                let usual = write()
                try test.expect(await hasEffect(usual, rows.send(usual)), "a success")
            } catch { throw test.skippedForSetUp(error) }
            throw Mismatch(
                expected: "a chunked body to have the effect of one with a length, or status 411 or 501",
                found: "status \(response.status)\(response.status < 300 ? " without that effect" : "")",
                source: response.source)
        }
    }

    private func hasEffect(_ request: Request, _ response: RawResponse) async throws -> Bool {
        guard response.status < 300 else { return false }
        let test = rows.test
        var id = CreatedRows.id(of: response.data)
        if response.status == 202, let task = response.taskID {
            id = try? await test.jobs(ofTask: task, by: test.client).first?.id
        }
        let path = request.path + (request.method == "POST" ? "/\(id ?? RowID.unknown)" : "")
        guard let row = await test.probeByReading(path)?.data else {
            throw test.skipped(because: "the row cannot be read")
        }
        // The real server stores no author of a project.
        return (request.fields ?? [:]).allSatisfy { $0.key.hasSuffix("By") || row[$0.key] == $0.value }
    }

    /// This deletes the rows.
    private func checkCharset() async throws(Stop) {
        let type = "application/json; charset=utf-8"
        for usual in rows.validWrites {
            var request = usual
            request.contentType = type
            try await expectAccepted(request, like: usual, "a charset", value: "Content-Type: \(type)")
        }
    }

    /// If the request is refused, its usual form shows whether the other form was the reason.
    private func expectAccepted(_ request: Request, like usual: Request, _ form: String, value: String)
        async throws(Stop)
    {
        let test = rows.test
        try await test.check("\(request.operationID) accepts \(form)", request.operationID) {
            // `send` throws if the request's task fails.
            let status = try? await rows.send(request).status
            if let status, status < 300 { return }
            let source = test.recorder.last
            do {
                try test.expect(await rows.send(usual).status < 300, "a success")
            } catch { throw test.skippedForSetUp(error) }
            throw Mismatch(
                expected: "\(value) to be accepted", found: status.map { "status \($0)" } ?? "a failed task",
                source: source)
        }
    }
}
