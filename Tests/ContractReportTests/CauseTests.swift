import ContractReport
import OpenAPIContract
import Testing
import WireJSON

/// One cause is one finding, whatever it spoils.
struct CauseTests {
    private func report() throws -> Report {
        let document = try ExampleDocument.make()
        return Report(kind: .suite, target: "http://h", document: document, coverage: Coverage(of: document))
    }

    private func exchange(
        _ method: String = "GET", status: Int? = 200, _ headers: [(String, String)] = [], body: String = "",
        requestHeaders: [RecordedExchange.Field] = []
    ) -> RecordedExchange {
        RecordedExchange(
            method: method, url: "http://h/api/v1/jobs", requestHeaders: requestHeaders, status: status,
            responseHeaders: headers.map { .init($0.0, $0.1) }, responseBody: .whole(Array(body.utf8)))
    }

    private static let html = [("Content-Type", "text/html")]

    @Test func gatewayFaultsAreRecognisedFromResponses() {
        let page = "<html><h1>x</h1></html>"
        let long = [RecordedExchange.Field("X-Padding", String(repeating: "a", count: 9_000))]
        let cases: [(RecordedExchange, GatewayFault?)] = [
            (exchange(status: 403, Self.html, body: page), .ownPage(status: 403)),
            (exchange(status: 502, Self.html, body: page), .lostServer(status: 502)),
            (exchange(status: 429, body: ""), .rateLimit(status: 429)),
            (
                exchange(status: 403, [("Content-Type", "application/json")], body: #"{"message":"Forbidden"}"#),
                .ownPage(status: 403)
            ),
            (
                exchange(status: 503, [("Content-Type", "text/plain")], body: "no healthy upstream"),
                .lostServer(status: 503)
            ),
            (exchange("POST", status: 413, Self.html, body: page), .sizeLimit(status: 413)),
            (exchange(status: 400, Self.html, body: page, requestHeaders: long), .sizeLimit(status: 400)),
            (exchange(status: 301, [("Location", "https://h/")]), .redirect(to: "https://h/")),
            (exchange(status: 200, [("Age", "12")], body: "{}"), .cached(sign: "Age: 12")),
            (exchange(status: 200, [("X-Varnish", "3 2")], body: "{}"), .cached(sign: "X-Varnish: 3 2")),
            // The server's own answers.
            (exchange(status: 200, [("Age", "0"), ("X-Varnish", "3")], body: #"{"data":1,"success":true}"#), nil),
            (exchange(status: 503, body: #"{"data":"peer cannot accept requests","success":false}"#), nil),
            (exchange("PATCH", status: 405), nil), (exchange("DELETE", status: 204), nil),
            (exchange(status: 404, [("Content-Type", "text/plain")], body: "404 page not found\n"), nil),
        ]
        for (exchange, fault) in cases { #expect(GatewayFault(exchange) == fault, "\(exchange)") }
    }

    @Test func repeatedGatewayErrorPagesAreOneFinding() throws {
        var report = try report()
        let checker = ExchangeChecker(document: try ExampleDocument.make())
        let page = exchange("POST", status: 403, Self.html, body: "<h1>403 Forbidden</h1>")
        report.coverage.record(operationID: "listJobs", status: 200)
        for index in 0..<1_000 {
            let check = Check(name: "number \(index)", scenario: "jobs", outcome: .passed)
            let outcome = report.add(check, checker.check(page).responseFindings(page)).outcome
            #expect((outcome == .failed) == (index == 0))
        }
        #expect(report.findings.count == 1)
        #expect(report.findings.first?.count == 1_000)
        #expect(report.counts.failed == 1 && report.counts.skipped == 999)
        let text = TerminalReport(report, .screen).text
        #expect(
            text.contains(
                "writes are blocked: the gateway returns 403 with its own error page (\"403 Forbidden\")"))
        #expect(text.split(separator: "\n", omittingEmptySubsequences: false).count < 30)
        #expect(text.contains("RED: 1 breach\n"))
    }

    @Test func aDoubledHeaderIsAViolation() throws {
        let checker = ExchangeChecker(document: try ExampleDocument.make())
        let body = #"{"data":[],"success":true}"#
        let json = ("Content-Type", "application/json")
        let origin = ("Access-Control-Allow-Origin", "*")
        #expect(checker.check(exchange([json, origin], body: body)).response.isEmpty)
        for headers in [[json, origin, origin], [json, ("access-control-allow-origin", "*, *")]] {
            let found = checker.check(exchange(headers, body: body)).response
            #expect(found.map(\.location) == [.responseHeader("Access-Control-Allow-Origin")])
        }
    }

    private func exchange(_ headers: [(String, String)], body: String) -> RecordedExchange {
        exchange("GET", status: 200, headers, body: body)
    }

    @Test func aBaselineMatchesACauseByItsStableParts() throws {
        func finding(_ status: Int, _ check: String) -> Finding {
            Finding(
                checkName: "jobs: \(check)", operationID: "listJobs", exchange: exchange(status: status),
                expectation: .init(expected: "status 400", found: "\(status)"))
        }
        func mismatch(_ number: Int) -> Finding {
            Finding(
                checkName: "jobs: a total", exchange: exchange(),
                expectation: .init(expected: "a total of \(number)", found: "\(number + 1)"))
        }
        var first = try report()
        for finding in [finding(422, "a"), finding(422, "b"), mismatch(3)] { first.add(finding) }
        #expect(first.counts.contractViolations == 2)
        let baseline = try Baseline(parsing: Array(Baseline().rewritten(with: first).text.utf8))
        #expect(baseline.text == Baseline().rewritten(with: first).text)

        var second = try report()
        second.baseline = baseline
        second.add(finding(422, "b"))
        second.add(mismatch(17))
        #expect(!second.hasFailed && second.counts.accepted == 2)
        second.add(finding(422, "c"))
        #expect(second.hasFailed, "the same at a check that was fine is news")

        var third = try report()
        third.baseline = baseline
        third.add(mismatch(5))
        for name in ["a", "b"] {
            var check = Check(name: name, scenario: "jobs", outcome: .passed)
            check.progress = .complete
            _ = third.add(check, [])
        }
        third.noteWhatIsGone()
        #expect(third.notes.count == 1 && third.notes[0].hasPrefix("no longer occurs; remove it from the baseline: "))
        #expect(TerminalReport(third).text.hasSuffix("GREEN: nothing new; 1 accepted\n"))
    }

    @Test func aBaselineOfASplitCheckAcceptsOnlyWhatItLists() throws {
        let entry: JSON = ["cause": "jobs: listed", "where": ["jobs: the whole check"]]
        var report = try report()
        report.baseline = try Baseline(parsing: JSON.object(["accepted": [entry]]).serialized())
        for (part, hasFailed) in [("listed", false), ("unlisted", true)] {
            var check = Check(name: part, scenario: "jobs", outcome: .passed)
            check.formerNames = ["jobs: the whole check"]
            _ = report.add(check, [Finding(exchange: exchange(), expectation: .init(expected: part, found: "other"))])
            #expect(report.hasFailed == hasFailed)
        }
    }

    /// The entry lists the checks a and b. The run has only a, which comes this far and finds another violation.
    @Test(arguments: [
        (Check.Progress.notRun, ["jobs: a", "jobs: b"]), (.stopped, ["jobs: a", "jobs: b"]), (.complete, ["jobs: b"]),
    ])
    func aRewriteDropsOnlyWhatWasLookedFor(progress: Check.Progress, kept: [String]) throws {
        let entries: [JSON] = [
            ["what": "my words", "cause": "a", "where": ["jobs: a", "jobs: b"], "ticket": "OPS-12"],
            ["what": "an operation", "cause": "b", "where": ["listJobs"]],
            ["what": "everywhere", "cause": "c", "where": [], "x-tags": [1]],
        ]
        let old = try Baseline(parsing: JSON.object(["owner": "ops", "accepted": .array(entries)]).serialized())
        var report = try report()
        var check = Check(name: "a", scenario: "jobs", outcome: .passed)
        check.progress = progress
        _ = report.add(check, [Finding(exchange: exchange(), expectation: .init(expected: "new", found: "old"))])
        let file = try JSON.parse(old.rewritten(with: report).text)
        let first: JSON = [
            "what": "my words", "cause": "a", "where": .array(kept.map(JSON.string)), "ticket": "OPS-12",
        ]
        #expect(file["owner"] == "ops" && file["accepted"]?.arrayValue?.prefix(3) == [first, entries[1], entries[2]])
        #expect(file["accepted"]?[3]?["cause"] == "jobs: new")
    }

    @Test func aListInACauseMayChangeItsLength() throws {
        var report = try report()
        report.baseline = try Baseline(parsing: Array(#"{"accepted": [{"cause": "jobs: rows [#, #]"}]}"#.utf8))
        report.add(
            Finding(checkName: "jobs: a", exchange: nil, expectation: .init(expected: "rows [1, 2, 3]", found: "[]")))
        #expect(!report.hasFailed && report.counts.accepted == 1)
    }

    @Test func aSecondEntryDoesNotNarrowOneThatAcceptsItsCauseEverywhere() throws {
        func baseline(_ entries: JSON...) throws -> Baseline {
            try Baseline(parsing: JSON.object(["accepted": .array(entries)]).serialized())
        }
        let everywhere: JSON = ["cause": "x"]
        let onePlace: JSON = ["cause": "x", "where": ["getJob"]]
        for baseline in try [baseline(everywhere, onePlace), baseline(onePlace, everywhere)] {
            var report = try report()
            report.baseline = baseline
            var finding = Finding(.response, cause: "x", message: "x", severity: .violation)
            finding.operationID = "listJobs"
            report.add(finding)
            #expect(!report.hasFailed && report.counts.accepted == 1)
        }
    }

    @Test(arguments: [
        ("", "empty"), ("[]", "/accepted: expected a list"),
        (#"{"accepted":[{}]}"#, "/accepted/0/cause: expected a string"),
        (#"{"accepted":[{"cause":"x","where":[1]}]}"#, "/accepted/0/where: expected a list of strings"),
    ])
    func anInvalidBaselineIsRejectedWithTheErrorsLocation(_ text: String, _ words: String) {
        let fault = #expect(throws: Baseline.Fault.self) { try Baseline(parsing: Array(text.utf8)) }
        #expect(fault?.description.hasPrefix(words) == true, "\(fault?.description ?? "none")")
    }
}
