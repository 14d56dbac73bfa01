import ContractReport
import OpenAPIContract
import Scheduler0API
import Scheduler0Client

/// Checks unknown paths and unsupported methods. Documented: the OpenAPI document, Outside the operations.
enum RoutingScenario {
    static let scenario = Scenario("routing", "unknown paths, wrong methods, HEAD") { test async throws(Stop) in
        for path in ["/nosuchthing", "/projects/1/nosuchthing", "/jobs/"]
        where test.operations.operation("GET", path) == nil {
            try await test.check("\(path) is not found") {
                let answer = try await test.raw("GET", path, isDocumented: false)
                try test.expect(answer, status: 404, answer.isDocumentedError ? "" : "404 page not found")
                if answer.isDocumentedError { return }
                let type = answer.header("Content-Type") ?? "none"
                try test.expect(type.hasPrefix("text/plain"), "content type text/plain", found: type)
            }
        }
        try await test.check("an unknown path is a 404 without credentials too") {
            try test.expect(try await test.raw("GET", "/nosuchthing", as: .nobody, isDocumented: false), status: 404)
        }
        for (path, method) in [
            ("/projects", "PATCH"), ("/jobs", "PUT"), ("/healthcheck", "POST"), ("/accounts", "GET"),
        ] where !test.operations.mentions(method, path) {
            let operations = test.operations.all.filter { $0.pathTemplate == path }
            try await test.check("\(method) \(path) is not allowed") {
                // A gateway that hides the path hides it from every method.
                if let only = operations.first, operations.allSatisfy(\.mayBeAbsent) {
                    _ = try await test.denial(of: only, as: .nobody, status: 401)
                    test.recorder.ignoreLastResponse()
                }
                // The server may have such a write after all, so it gets no login for the user's account.
                let hasLogin = method == "GET" || test.callers.ownsHome
                let answer = try await test.raw(method, path, as: hasLogin ? nil : .nobody, isDocumented: false)
                if !hasLogin, answer.status == 401 { throw test.skipped(because: SkipReason.noOwnAccount) }
                // Trying a documented method shows whether the route is missing, in which case the check is skipped.
                // The request has no credentials, so it creates nothing.
                if answer.status == 404, let documented = operations.first(where: { !$0.isCustom }) {
                    _ = try await test.raw(documented.method, path, as: .nobody)
                }
                try test.expect(answer, status: 405)
                let allowed = answer.header("Allow") ?? "no Allow header"
                for documented in operations.filter({ !$0.isOmitted }).map(\.method) {
                    try test.expect(
                        allowed.contains(documented), "\(documented) in Allow", found: allowed, about: .value("Allow"))
                }
            }
        }
        for operation in test.operations.documented where operation.method == "GET" && !operation.hasIntegerID {
            guard operation.scope == .read, !operation.hasPathParameter else { continue }
            try await test.check("HEAD \(operation.pathTemplate) answers as GET, without body", operation.id) {
                let get = try await test.raw("GET", operation.path())
                let head = try await test.raw("HEAD", operation.path())
                try test.expect(head, status: get.status)
                try test.expect(head.body.isEmpty, "no body")
                try test.expectEqual(
                    head.header("Content-Type"), get.header("Content-Type"), "the content type of GET:")
            }
        }
    }
}
