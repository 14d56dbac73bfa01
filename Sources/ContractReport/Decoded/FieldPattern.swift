/// An entry of `ignore`: a name such as `accountId`, the end of a path such as `jobs/*/id`, or a whole JSON pointer.
struct FieldPattern: Sendable {
    private let segments: [String]
    private let isWholePath: Bool

    init(_ text: String) {
        segments = text.split(separator: "/").map { Self.normalised(String($0)) }
        isWholePath = text.hasPrefix("/")
    }

    /// Makes `retryMax`, `retry_max` and `RetryMax` the same name.
    static func normalised(_ name: String) -> String { name.lowercased().filter { $0 != "_" } }

    func matches(_ path: [String]) -> Bool {
        // The name `data` means a job's field, and must not hide the whole response.
        let compared = isWholePath ? path[...] : path.dropFirst().suffix(segments.count)
        return !segments.isEmpty && segments.elementsEqual(compared) { $0 == "*" || $0 == Self.normalised($1) }
    }
}
