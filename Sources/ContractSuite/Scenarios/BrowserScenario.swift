import ContractReport
import HTTPSyntax
import Scheduler0Client

/// Checks the CORS headers that a web page needs to call the API from another origin. Read in source: server-behaviour
/// 2.8; documented: Fetch standard, CORS.
enum BrowserScenario {
    static let scenario = Scenario("browsers", "CORS headers") { test async throws(Stop) in
        let origin = HeaderField("Origin", "https://app.example")
        var isAllowed = true
        func requireAllowedOrigin() throws {
            if !isAllowed { throw test.skipped(because: "the server's CORS rules do not allow \(origin.value)") }
        }
        try await test.check("a successful response allows other origins", "listProjects") {
            let answer = try await test.raw(
                "GET", "/projects", as: .headers(RawCaller.client(test.client).headers + [origin]))
            // A server that lists its origins names one of those or none, or denies the request.
            let values = answer.headers.values(of: "Access-Control-Allow-Origin")
            isAllowed = values.count > 1 || values.contains { $0 == "*" || $0 == origin.value || $0.contains(",") }
            if !isAllowed, answer.status == 403 { test.recorder.ignoreLastResponse() }
            try requireAllowedOrigin()
            try allows(origin, answer, test)
        }
        try await test.check("an error response allows other origins", "listProjects") {
            try requireAllowedOrigin()
            try allows(origin, await test.raw("GET", "/projects", as: .headers([origin])), test)
        }
        let asked = ["x-api-key", "x-secret-key", "x-account-id", "content-type"]
        try await test.check("a preflight is answered in full, or not at all") {
            try requireAllowedOrigin()
            let preflight = [
                origin, HeaderField("Access-Control-Request-Method", "POST"),
                HeaderField("Access-Control-Request-Headers", asked.joined(separator: ",")),
            ]
            let answer = try await test.raw("OPTIONS", "/projects", as: .headers(preflight), isDocumented: false)
            guard (200..<300).contains(answer.status) else {
                return test.recorder.change {
                    $0.notes.append("CORS preflights fail, so pages on other origins cannot send a key")
                }
            }
            try allows(origin, answer, test)
            let methods = answer.header("Access-Control-Allow-Methods") ?? "none"
            try test.expect(
                methods.contains("POST") || methods == "*", "POST in Access-Control-Allow-Methods", found: methods)
            let headers = answer.header("Access-Control-Allow-Headers")?.lowercased() ?? "none"
            for name in asked where headers != "*" {
                try test.expect(headers.contains(name), "\(name) in Access-Control-Allow-Headers", found: headers)
            }
        }
    }

    private static func allows(_ origin: HeaderField, _ answer: RawResponse, _ test: TestContext) throws {
        let values = answer.headers.values(of: "Access-Control-Allow-Origin")
        try test.expect(
            values == ["*"] || values == [origin.value], "Access-Control-Allow-Origin once, * or the page's origin",
            found: values.isEmpty ? "none" : values.joined(separator: " and "))
    }
}
