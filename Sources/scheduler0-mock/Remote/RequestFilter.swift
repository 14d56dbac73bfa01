import ArgumentParser
import Scheduler0MockUserInput

/// The options of `tail` that select requests. Each is repeatable; a request must match one value of each.
struct RequestFilter: ParsableArguments {
    @Option(help: ArgumentHelp("Only requests with this method. Repeatable.", valueName: "name"))
    var method: [String] = []

    @Option(help: "Only requests to this path or below it; /api/v1 is optional, * and {id} match any ID. Repeatable.")
    var path: [String] = []

    @Option(help: ArgumentHelp("Only requests with this status, such as 404 or 5xx. Repeatable.", valueName: "code"))
    var status: [String] = []

    var isEmpty: Bool { method.isEmpty && path.isEmpty && status.isEmpty }

    func validate() throws {
        for code in status where code.lowercased().wholeMatch(of: /[1-5]([0-9][0-9]|xx)/) == nil {
            throw ValidationError("--status: '\(code)' is not a status such as 404 or a class such as 5xx")
        }
        for name in method where name.isEmpty || !name.allSatisfy(\.isLetter) {
            throw ValidationError("--method: '\(name)' is not a method such as POST; repeat the option for several")
        }
    }

    func matches(_ request: Remote.Request) -> Bool {
        let code = request.status?.description ?? ""
        let target = request.path
        let targets = [target, String(target.trimmingPrefix(BaseURL.apiPrefix))]
        return (method.isEmpty || method.contains { $0.uppercased() == request.method })
            && (status.isEmpty || status.contains { [code, "\(code.prefix(1))xx"].contains($0.lowercased()) })
            && (path.isEmpty || path.contains { pattern in targets.contains { Self.path($0, isAtOrBelow: pattern) } })
    }

    private static func path(_ path: String, isAtOrBelow pattern: String) -> Bool {
        let wanted = pattern.split(separator: "/")
        let segments = path.split(separator: "/")
        return wanted.count <= segments.count
            && zip(wanted, segments).allSatisfy { wanted, segment in
                if wanted.hasPrefix("{") { return true }
                return wanted.hasSuffix("*") ? segment.hasPrefix(wanted.dropLast()) : segment == wanted
            }
    }
}
