import MockCore
import OpenAPIContract
import SweepPlanner
import WireJSON

/// What a test package reports about its webhook handler, as JSON in the response header `X-Mock-Handler`.
struct HandlerFacts: Decodable {
    /// Whether it only collects webhooks, as a sink does.
    var collects: Bool?
    var seesHeaders: Bool?
    /// The file and line at which it is defined.
    var location: String?
    /// A checksum of the target, if the handler's function returned a redirect. The HTTP response does not lead to it.
    var redirect: Int?
    /// Whether it had to run on another event loop, because the test's was blocked.
    private var metBlockedLoop: Bool?
    private var errors: [RaisedError]?

    static func of(_ delivered: Delivered) -> HandlerFacts {
        let text = delivered.headers.first { $0.name.lowercased() == "x-mock-handler" }?.value
        return text.flatMap { try? JSON.parse(PercentEncoding.decoded($0[...])).decoded() } ?? HandlerFacts()
    }

    var hasThreadConflict: Bool { metBlockedLoop == true || (errors ?? []).contains(where: \.mayBeThreadConflict) }

    func failure(status: Int?) -> TestFailure? {
        errors?.first.map { TestFailure(ofHandler: $0, hasStatus500: status == 500) }
    }
}
