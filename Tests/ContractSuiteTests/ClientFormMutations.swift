import Scheduler0Client
import WireJSON

/// Servers that accept requests only as the suite's own client writes them.
enum ClientFormMutations {
    static let all: [Mutation] = [
        refusal(of: "a charset", by: "createProject", status: 415, where: hasCharset),
        refusal(of: "a charset", by: "deleteJob", status: 415, where: hasCharset),
        refusal(of: "milliseconds in startDate", by: "createJobs") { text(of: $0).contains(/:\d\d\.\d{3}Z/) },
        refusal(of: "microseconds in endDate", by: "updateJob") { text(of: $0).contains(/:\d\d\.\d{6}/) },
        refusal(of: "escapes and white space", by: "createJobs") { text(of: $0).contains(#"\ud83d"#) },
    ]

    private static func text(of request: TransportRequest) -> String { String(decoding: request.body, as: UTF8.self) }

    @Sendable private static func hasCharset(_ request: TransportRequest) -> Bool {
        request.headers.contains { $0.value.contains("charset") }
    }

    private static func refusal(
        of form: String, by operation: String, status: Int = 400,
        where isRefused: @escaping @Sendable (TransportRequest) -> Bool
    ) -> Mutation {
        let body: JSON = ["data": "unsupported request", "success": false]
        let headers = [HeaderField("Content-Type", "application/json")]
        let response = TransportResponse(status: status, headers: headers, body: body.serialized())
        return Mutation(
            "\(operation) refuses \(form)", sees: "bodies", of: [operation], .swallow { isRefused($0) ? response : nil }
        )
        .that(.fails("\(operation) accepts \(form)"))
    }
}
