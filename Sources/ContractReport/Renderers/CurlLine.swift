import HTTPSyntax

/// A `curl` command that reproduces a request when it is pasted into a shell.
///
/// Credentials come from the environment variables that `exec` sets and `contract` reads, or from variables that the
/// shell asks the user to set. Long lines are continued with `\`, and a subcommand generates long runs of one
/// character.
package struct CurlLine: Sendable {
    /// A body whose quoted form is longer than this is too long to paste, so the command refers to a file instead.
    private static let bodyLimitBytes = 8_000
    /// A single argument may have 128 KiB on Linux.
    private static let argumentLimitBytes = 120_000
    /// The headers that curl manages itself.
    private static let ownHeaders: Set<String> = [
        "host", "content-length", "connection", "transfer-encoding", "accept-encoding", "user-agent", "expect",
    ]

    package let text: String

    /// - Parameter keepsCodings: Whether curl must ask for compression and send chunks if the request did.
    package init(_ exchange: RecordedExchange, keepsCodings: Bool = false) {
        var words = [exchange.method == "HEAD" ? "curl -I" : "curl -i"]
        let body = Self.body(exchange.requestBody)
        // With a body, curl would send a POST.
        let isImplied = exchange.method == "HEAD" || exchange.method == "GET" && body.argument == nil
        if !isImplied { words.append("-X \(ShellWord(exchange.method).text)") }
        let url = SecretMask.masked(url: exchange.url)
        // By default curl expands [1-3] and {a,b}, and removes /../ from a path.
        if url.utf8.contains(where: { "[]{}".utf8.contains($0) }) { words.append("-g") }
        if url.contains("/.") { words.append("--path-as-is") }
        words.append((url.utf8.first == UInt8(ascii: "-") ? "--url " : "") + ShellWord(url).text)
        words += Self.headers(exchange)
        for name in keepsCodings ? ["Accept-Encoding", "Transfer-Encoding"] : [] {
            guard let value = exchange.requestHeaders[name] else { continue }
            words.append((name == "Accept-Encoding" ? "--compressed -H " : "-H ") + ShellWord("\(name): \(value)").text)
        }
        if let argument = body.argument {
            let hasType = exchange.requestHeaders["Content-Type"] != nil
            words += (hasType ? [] : ["-H Content-Type:"]) + [argument]
        }
        text = body.source + ShellWord.lines(words)
    }

    private static func headers(_ exchange: RecordedExchange) -> [String] {
        var words: [String] = []
        for header in exchange.requestHeaders {
            let name = header.name.lowercased()
            switch name {
            case _ where ownHeaders.contains(name): continue
            // No header has such a name, and curl would read it as a file.
            case _ where name.utf8.first == UInt8(ascii: "@"): continue
            default:
                if let option = credentialOption(header, exchange) {
                    words.append(option)
                    continue
                }
                let value = SecretMask.masked(header.value, of: header.name)
                // "Name:" would remove the header; "Name;" sends it empty.
                words.append("-H " + ShellWord(header.name + (value.isEmpty ? ";" : ": \(value)")).text)
            }
        }
        return words
    }

    /// Returns an option that reads a valid credential from an environment variable. An invalid credential needs none,
    /// because its masked value is just as invalid.
    private static func credentialOption(_ header: RecordedExchange.Field, _ exchange: RecordedExchange) -> String? {
        let name = header.name.lowercased()
        let part = name == "x-secret-key" ? "SECRET" : "KEY"
        switch exchange.credentials[name] ?? (exchange.status == 401 ? .invalid : .given) {
        case .given where name == "x-api-key", .given where name == "x-secret-key":
            return "-H \"\(header.name): $SCHEDULER0_API_\(part)\""
        case .given where name == "authorization" && header.value.hasPrefix("Basic "):
            return #"-u "$SCHEDULER0_USERNAME:$SCHEDULER0_PASSWORD""#
        case .temporary(let scopes, let account, let state):
            let variable = (scopes + [part]).joined(separator: "_").uppercased()
            let wanted =
                "a credential of account \(account) that is \(state) and has only \(scopes.joined(separator: ", "))"
            let hint = part == "KEY" ? "set it to the key of \(wanted)" : "set it to the secret of that credential"
            return "-H \"\(header.name): ${\(variable):?\(hint)}\""
        case .given, .invalid: return nil
        }
    }

    /// Returns curl's argument for the body and, if it is read from standard input, the command that pipes it in.
    private static func body(_ body: RecordedBody) -> (source: String, argument: String?) {
        switch body {
        case .whole([]): return ("", nil)
        case .whole(let bytes):
            guard let text = String(validating: bytes, as: UTF8.self), !text.contains("\0") else { break }
            let word = ShellWord(SecretMask.masked(text: text))
            guard word.text.utf8.count <= bodyLimitBytes else { break }
            guard bytes.count > argumentLimitBytes || bytes.last == UInt8(ascii: "\n") else {
                return ("", "--data-raw " + word.text)
            }
            return ("\(word.printed) |\n", "--data-binary @-")
        case .beginning, .unread: break
        }
        return ("", "--data-binary @body # \(sizeDescription(of: body))")
    }

    private static func sizeDescription(of body: RecordedBody) -> String {
        switch body {
        case .whole(let bytes): "\(bytes.count) bytes"
        case .beginning(_, let length): "\(length) bytes"
        // The reason is quoted, because an interactive zsh does not treat `#` as the start of a comment.
        case .unread(let reason): "not kept: " + ShellWord(reason).text
        }
    }
}
