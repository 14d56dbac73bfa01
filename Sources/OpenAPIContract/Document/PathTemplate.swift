/// A path template such as `/jobs/{id}`, split into segments.
struct PathTemplate: Hashable {
    enum Piece: Hashable {
        case text(String)
        case parameter(String)
    }

    /// The part between two slashes.
    enum Segment: Hashable {
        case literal(String)
        case parameter(String)
        /// A segment with both literal text and variables, such as `{year}-{month}` or `report.{format}`.
        case mixed([Piece])

        /// The segment with its variable names erased. Segments with the same shape match the same strings.
        var shape: Segment {
            switch self {
            case .literal: self
            case .parameter: .parameter("")
            case .mixed(let pieces):
                .mixed(pieces.map { if case .parameter = $0 { .parameter("") } else { $0 } })
            }
        }
    }

    struct Fault: Error {
        let message: String
    }

    let segments: [Segment]

    var parameterNames: [String] {
        segments.flatMap { segment -> [String] in
            switch segment {
            case .literal: []
            case .parameter(let name): [name]
            case .mixed(let pieces):
                pieces.compactMap { if case .parameter(let name) = $0 { name } else { nil } }
            }
        }
    }

    static func parse(_ text: String) -> Result<PathTemplate, Fault> {
        guard text.hasPrefix("/") else { return .failure(Fault(message: "a path must begin with /")) }
        var segments: [Segment] = []
        for part in text.dropFirst().split(separator: "/", omittingEmptySubsequences: false) {
            switch segment(part) {
            case .success(let segment): segments.append(segment)
            case .failure(let fault): return .failure(fault)
            }
        }
        let template = PathTemplate(segments: segments)
        let names = template.parameterNames
        guard Set(names).count == names.count else {
            return .failure(Fault(message: "a path must not name a parameter twice"))
        }
        return .success(template)
    }

    private static func segment(_ text: Substring) -> Result<Segment, Fault> {
        // Not OpenAPI's notation, but Scheduler0's published document writes `/projects/:id`.
        if text.first == ":", text.count > 1,
            text.dropFirst().allSatisfy({ $0.isLetter || $0.isNumber || "_-".contains($0) })
        {
            return .success(.parameter(String(text.dropFirst())))
        }
        var pieces: [Piece] = []
        var rest = text
        while let open = rest.firstIndex(where: { $0 == "{" || $0 == "}" }) {
            guard rest[open] == "{", let close = rest[open...].firstIndex(of: "}") else {
                return .failure(Fault(message: "a { without its } in \"\(text)\""))
            }
            let name = rest[rest.index(after: open)..<close]
            guard !name.isEmpty, !name.contains("{") else {
                return .failure(Fault(message: "a { } without a name in \"\(text)\""))
            }
            if open > rest.startIndex { pieces.append(.text(PercentEncoding.decoded(rest[..<open]))) }
            if case .parameter = pieces.last {
                return .failure(Fault(message: "two parameters side by side in \"\(text)\""))
            }
            pieces.append(.parameter(String(name)))
            rest = rest[rest.index(after: close)...]
        }
        if !rest.isEmpty { pieces.append(.text(PercentEncoding.decoded(rest))) }
        switch (pieces.count, pieces.first) {
        case (0, _): return .success(.literal(""))
        case (1, .text(let text)): return .success(.literal(text))
        case (1, .parameter(let name)): return .success(.parameter(name))
        default: return .success(.mixed(pieces))
        }
    }
}
