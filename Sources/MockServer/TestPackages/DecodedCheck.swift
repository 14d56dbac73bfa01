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
        let world = context.worlds.find(context.name)
        let api = (try? world?.test.setUp())?.environment.api ?? context.worlds.statistics.liveReport.api ?? .standard
        let row = try row(body.number("request"), preferring: api, in: world?.requests.rows)
        let call = "\(row.call.sentMethod) \(SecretMask.masked(url: row.call.path)) (request \(row.id))"
        guard row.isSuccess, let response = try? JSON.parse(row.responseBody).withoutNewFields,
            !row.api.wrapsResults || response["data"] != .none
        else {
            throw ControlError(
                status: 409, error: "nothing to compare: \(call) has no result, with status \(row.intendedStatus)",
                hint: "check only calls that have succeeded and return a value")
        }
        return await LongWork.run {
            let comparison = DecodedComparison(
                response: response, value: body.json["value"] ?? .null, ignoring: body.json.strings("ignore"),
                isWrapped: row.api.wrapsResults)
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

    /// Without an ID this is the latest success of `api`, or of another API if `api` has had none.
    private static func row(
        _ id: Int64?, preferring api: APIName, in log: BoundedLog<RequestRow>?
    ) throws(ControlError) -> RequestRow {
        let successes = id == nil ? log?.all.filter(\.isSuccess) ?? [] : []
        let found = if let id { log?.find(id) } else { successes.last(where: { $0.api == api }) ?? successes.last }
        guard let found else {
            let missing = id.map { "request \($0)" } ?? "successful \(api.title) response"
            throw ControlError(
                status: 409, error: "nothing to compare: this world's request log has no \(missing)",
                hint: "give the SDK this world's URL, and make its call first; GET /__admin/requests shows the log")
        }
        return found
    }
}

extension RequestRow {
    /// A browser's preflight has no result.
    fileprivate var isSuccess: Bool { isInAPI && (200..<300).contains(status) && call.method != "OPTIONS" }
}
