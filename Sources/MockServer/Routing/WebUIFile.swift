import CScheduler0Document
import MockCore

/// The web UI's three files, which are compiled in from the folder `Page`. The UI depends on the control API, so it is
/// served only if that is enabled.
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

    /// The UI may load only this server's scripts and styles, connect only to this server, and not be framed.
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
