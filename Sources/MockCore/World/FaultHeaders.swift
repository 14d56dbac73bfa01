import HTTPSyntax
import WireJSON

/// Validates the parameter `headers` of a fault. No message quotes a value, because it may be a secret.
enum FaultHeaders {
    private static let framing = ["content-length", "transfer-encoding", "connection"]

    static func check(_ setting: ControlValues) throws(ControlError) {
        for (name, value) in setting.json["headers"]?.objectValue ?? [:] {
            let place = "headers: \(JSON.string(name).text)"
            guard name.isHTTPToken else {
                throw .body("\(place) is not a header's name", hint: "a name has no blank or colon, as in Retry-After")
            }
            if framing.contains(name.lowercased()) {
                throw .body(
                    "\(place) is set by the connection", hint: "the faults cut, reset and garbage damage a response")
            }
            guard let text = value.stringValue ?? value.intValue.map(String.init) else {
                throw .body("\(place) needs a string as its value", hint: #"for example {"Retry-After": "120"}"#)
            }
            guard text.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x7F || $0 == 0x09 }) else {
                throw .body("\(place) has a line break or another control character", hint: "a value is one line")
            }
            if name.lowercased() == "retry-after", setting.has("retryAfter") {
                throw .body("\(place) cannot be used with retryAfter", hint: "leave one of them out")
            }
        }
    }
}
