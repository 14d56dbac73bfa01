import ContractReport
import MockCore
import OpenAPIContract
import WireJSON

/// `POST decoded`: compares an SDK's result with a response in the request log, which holds it unmasked.
///
/// No observer sees this call, so the posted value reaches no log or recording.
enum DecodedCheck {
    static func respond(_ context: ServerCall) async throws -> HTTPResponse {
        let body = context.call.body
        let row = try row(body.number("request"), in: context.worlds.find(context.name)?.requests.rows)
        let call = "\(row.call.sentMethod) \(SecretMask.shown(url: row.call.path)) (request \(row.id))"
        guard row.isScheduler0Success, let response = try? JSON.parse(row.responseBody), response["data"] != .none
        else {
            throw ControlError(
                status: 409, error: "nothing to compare: \(call) has no result, with status \(row.intendedStatus)",
                hint: "check only Scheduler0 calls that have succeeded and return a value")
        }
        return await LongWork.run {
            let comparison = DecodedComparison(
                response: response, value: body.json["value"] ?? .null, ignoring: body.json.strings("ignore"))
            let mismatches = comparison.mismatches
            var lines: [String] = []
            if !mismatches.isEmpty {
                lines = ["the SDK's value differs from the response to \(call):"]
                lines += MismatchText(row.recorded, response: response).lines(mismatches).map { "  \($0)" }
            }
            return ControlResponse.json([
                "request": .int(row.id), "operation": row.request.operation.map { .string($0.id) } ?? .null,
                "lost": .array(mismatches.filter(\.isLost).map { .string($0.pointer) }),
                "changed": .array(mismatches.filter { !$0.isLost }.map { .string($0.pointer) }),
                "failure": .string(TestSummary.printable(lines)),
                "fields": .array(DecodedComparison.fieldNames(in: response).sorted().map(JSON.string)),
            ])
        }
    }

    private static func row(_ id: Int64?, in log: BoundedLog<RequestRow>?) throws(ControlError) -> RequestRow {
        let found = if let id { log?.find(id) } else { log?.all.last(where: \.isScheduler0Success) }
        guard let found else {
            let missing = id.map { "request \($0)" } ?? "successful Scheduler0 response"
            throw ControlError(
                status: 409, error: "nothing to compare: this world's request log has no \(missing)",
                hint: "give the SDK this world's URL, and make its call first; GET /__admin/requests shows the log")
        }
        return found
    }
}

extension RequestRow {
    fileprivate var isScheduler0Success: Bool { call.path.hasPrefix("/api/v1/") && (200..<300).contains(status) }
}
