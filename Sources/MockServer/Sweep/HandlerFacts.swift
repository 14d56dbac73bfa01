import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// What a test package says of its handler, as JSON in a header of the webhook's response.
struct HandlerFacts: Decodable {
    /// Whether it only collects webhooks, as a sink does.
    var collects: Bool?
    var seesHeaders: Bool?
    /// The file and line at which it is defined.
    var location: String?
    /// A checksum of the place to which a function's result redirects. The response itself does not lead there.
    var redirect: Int?
    /// Whether it had to run on another event loop, because the test's was blocked.
    private var metBlockedLoop: Bool?
    private var errors: [RaisedError]?
    /// The packages of 0.2.0 send their own judgement in place of `errors`.
    private var error: TestFailure?

    static func of(_ delivered: Delivered) -> HandlerFacts {
        let text = delivered.headers.first { $0.name.lowercased() == "x-mock-handler" }?.value
        return text.flatMap { try? JSON.parse(PercentEncoding.decoded($0[...])).decoded() } ?? HandlerFacts()
    }

    var hasThreadConflict: Bool { metBlockedLoop == true || (errors ?? []).contains(where: \.mayBeThreadConflict) }

    func failure(status: Int?) -> TestFailure? {
        errors?.first.map { TestFailure(ofHandler: $0, hasStatus500: status == 500) } ?? error
    }
}
