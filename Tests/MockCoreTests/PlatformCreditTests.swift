import MockCore
import Testing
import WireJSON

/// Read in source: server-behaviour 9.7, 10.1 and 14, row 45.
@Suite struct PlatformCreditTests {
    private let test: TestWorld

    init() throws { test = try TestWorld { $0.profile = .server } }

    @discardableResult
    private func credits(_ method: String, _ path: String, _ body: JSON? = nil, status: Int = 200) -> JSON {
        let response = test.call(method, "/internal/accounts/123/\(path)", body, as: TestWorld.theOperator)
        #expect(response.status == status, "\(response.text)")
        return response.data
    }

    private func setBalance(_ micros: Int64) {
        var state = test.control("GET", "state").json.objectValue ?? [:]
        state["aiCredits"] = [["accountId": 123, "balance": .int(micros)]]
        #expect(test.control("PUT", "state", .object(state)).status == 204)
    }

    private func ask() -> HTTPResponse { test.call("POST", "/ai/prompt", ["prompt": "remind me every day at 9"]) }

    @Test func aPromptIsChargedAndRecordedInTheLedger() {
        #expect(credits("GET", "credits")["balance_usd"] == 5)
        #expect(ask().status == 200)
        let balance = credits("GET", "credits")["balance_micros"]?.intValue ?? 0
        #expect((1..<5_000_000).contains(balance))
        let rows = credits("GET", "ledger")["ledger"]
        #expect(rows?[0]?["kind"] == "consume")
        #expect(rows?[0]?["promptRequestId"] == 1)
        #expect(rows?[0]?["amountMicros"] == .int(balance - 5_000_000))
        #expect(rows?[1]?["kind"] == "welcome")
    }

    @Test func withoutCreditsAPromptGets402UnlessTheAccountHasAProviderKey() {
        setBalance(1)
        #expect(ask().status == 200)
        let refused = ask()
        #expect(refused.status == 402)
        #expect(
            refused.data
                == "platform AI credits exhausted; top up your balance or switch to your own provider key")
        #expect(refused.headers.contains { $0.name == "X-RateLimit-Remaining" })
        let own: JSON = ["openai_api_key": "k", "active_models": [["provider": "openai", "model": "o1"]]]
        #expect(test.call("PUT", "/ai/settings", own).status == 200)
        #expect(ask().status == 200)
    }

    @Test func aTopUpIsAppliedOncePerIdempotencyKey() {
        setBalance(0)
        let body: JSON = ["amount_usd": 2.5, "idempotency_key": "a", "stripe_payment_intent_id": "pi"]
        for _ in 1...2 { #expect(credits("POST", "credit", body)["balance_micros"] == 2_500_000) }
        #expect(credits("GET", "ledger")["ledger"]?[0]?["kind"] == "topup")
        #expect(credits("POST", "credit", ["amount_usd": 0], status: 400) == "amount must be greater than zero")
        #expect(credits("POST", "credit", ["amount_usd": "2"], status: 400) == "invalid request body")
        #expect(credits("PATCH", "credit", status: 405) == .null)
    }

    @Test func aBalanceBelowTheThresholdIsToppedUpAutomatically() {
        setBalance(900_000)
        #expect(credits("PUT", "auto-topup", ["enabled": true])["auto_topup_amount_usd"] == 10)
        #expect(ask().status == 200)
        #expect(credits("GET", "ledger?limit=1")["ledger"]?[0]?["kind"] == "auto_topup")
        #expect(credits("GET", "credits")["balance_micros"]?.intValue ?? 0 > 10_000_000)
    }

    @Test func creditsRejectAnonymousCallersOtherAccountsAndInvalidIDs() {
        #expect(test.call("GET", "/internal/accounts/123/credits", as: []).status == 401)
        let foreign = test.call("GET", "/internal/accounts/456/credits")
        #expect(foreign.status == 403)
        let unknown = test.call("GET", "/internal/accounts/x/credits", as: TestWorld.theOperator)
        #expect(unknown.data == "invalid account id")
    }
}
