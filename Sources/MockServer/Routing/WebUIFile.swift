import CScheduler0Document
import MockCore

/// What a browser is given to show a world: three files of the folder `Page`, compiled in. They speak the control API and
/// nothing else, so they are there when that is.
enum WebUIFile: String, CaseIterable {
    case page = ""
    case script = "page.js"
    case style = "style.css"

    var response: HTTPResponse {
        HTTPResponse(
            status: 200,
            headers: [
                ("Content-Type", type), ("Content-Security-Policy", Self.policy),
                ("X-Content-Type-Options", "nosniff"),
                ("Referrer-Policy", "no-referrer"), ("Cache-Control", "no-cache"),
            ], encoded: .bytes(bytes))
    }

    /// Scripts and styles of these files alone, calls to this server alone, inside of no other page.
    private static let policy = """
        default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; \
        form-action 'none'; frame-ancestors 'none'
        """

    private var type: String {
        switch self {
        case .page: "text/html; charset=utf-8"
        case .script: "text/javascript; charset=utf-8"
        case .style: "text/css; charset=utf-8"
        }
    }

    private var bytes: [UInt8] {
        switch self {
        case .page: Array(UnsafeBufferPointer(start: page_html_file(), count: page_html_length()))
        case .script: Array(UnsafeBufferPointer(start: page_script_file(), count: page_script_length()))
        case .style: Array(UnsafeBufferPointer(start: page_style_file(), count: page_style_length()))
        }
    }
}
