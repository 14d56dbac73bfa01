/// A kind of file that users supply. `docs/reference/command.md` documents the limits.
package struct InputKind: Sendable {
    /// The name in messages, with its article.
    let name: String
    let limitMiB: Int
    var allowsYAML = false

    package static let seed = InputKind(name: "a seed", limitMiB: 512, allowsYAML: true)
    package static let openAPI = InputKind(name: "an OpenAPI document", limitMiB: 64, allowsYAML: true)
    package static let har = InputKind(name: "a HAR file", limitMiB: 256)
    package static let recording = InputKind(name: "a recording", limitMiB: 512)
    package static let report = InputKind(name: "a report", limitMiB: 256)
    package static let baseline = InputKind(name: "a baseline", limitMiB: 16)
    package static let profile = InputKind(name: "a profile", limitMiB: 16)
    package static let controlBody = InputKind(name: "a JSON body", limitMiB: 8)

    func checkSize(_ byteCount: Int, file: String = "") throws(InputError) {
        guard byteCount > limitMiB << 20 else { return }
        throw InputError(file: file, "larger than \(limitMiB) MiB, the limit for \(name)")
    }
}
