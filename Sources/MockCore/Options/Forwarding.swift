import MockEngine
import Scheduler0MockUserInput
import WireJSON

/// The target to which `PUT /__admin/forwarding` redirects a world's webhooks. It is not part of the world's state.
struct Forwarding {
    /// The executor of the quickstart seed, which `path` and `secret` apply to.
    static let executorID: Int64 = 456

    /// The target's base URL, without a trailing slash.
    let base: String
    let path: String?
    let secret: String?
    let receiver: Delivery.Receiver

    /// Reads the body of `PUT /__admin/forwarding`.
    init(_ body: ControlValues) throws(ControlError) {
        do { base = try BaseURL(body.text("to") ?? "").withLogin } catch { throw .body("to: \(error)") }
        path = body.text("path")
        secret = body.text("webhookSecret")
        receiver = body.flag("inProcess") ? .handlerInTest : .handlerAtURL
        if let path, !path.hasPrefix("/") {
            throw .body("path \"\(path)\" does not start with a slash", hint: "as in /hooks/due")
        }
    }

    var json: JSON {
        var body: JSONObject = ["to": .string(base), "inProcess": .bool(receiver == .handlerInTest)]
        if let path { body["path"] = .string(path) }
        if let secret { body["webhookSecret"] = .string(secret) }
        return .object(body)
    }
}
