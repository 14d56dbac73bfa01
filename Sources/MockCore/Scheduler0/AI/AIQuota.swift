import CivilTime
import OpenAPIContract
import Scheduler0API
import WireJSON

/// A monthly quota of prompts or classifications. Its use is the number of successes logged in the current period.
///
/// Read in source: server-behaviour 9.4 (the period rolls on by whole months when it is looked at).
struct AIQuota {
    enum Kind: String {
        case prompt, classify

        var feature: Feature { self == .prompt ? .prompts100KPerMonth : .classify100KPerMonth }
        var problem: Problem { self == .prompt ? .promptQuotaUsed : .classifyQuotaUsed }

        /// The endpoints that use this quota.
        var paths: [String] {
            switch self {
            case .prompt: ["/ai/prompt", "/prompt", "/ai/schedule"]
            case .classify: ["/ai/prompt/classify", "/prompt/classify", "/ai/suggestions/analyze"]
            }
        }
    }

    static let ordinaryLimit: Int64 = 1000
    static let featuredLimit: Int64 = 100_000

    let kind: Kind
    let limit: Int64
    private(set) var used: Int64
    let periodStart: Instant
    let reset: Instant

    init(_ kind: Kind, account: Int64, _ request: Request) throws {
        self.kind = kind
        let isFeatured = try Features.held(by: account, request.db).contains(kind.feature)
        let row = try request.db.first(
            "SELECT ai_period_start, extra_\(kind.rawValue) FROM accounts WHERE id = ?", [account]
        ) { (start: $0[0] as Instant, extra: $0[1] as Int64) }
        let monthly = isFeatured ? Self.featuredLimit : Self.ordinaryLimit
        limit = monthly + min(row?.extra ?? 0, Int64.max - monthly)
        (periodStart, reset) = (row?.start ?? request.now).month(around: request.now)
        used = try request.api.quotaCounts.used(kind, account: account, since: periodStart, request.db)
    }

    var remaining: Int64 { max(0, limit - used) }

    /// Returns the quota as responses report it. It appears used up while the fault `ai-quota-used` rejects the
    /// requests that use it. Reading the quota does not count as a match of that fault.
    func reported(to request: Request) -> AIQuota {
        let subjects = kind.paths.map { path in
            let call = HTTPRequest(method: "POST", path: Scheduler0.pathPrefix + path)
            return call.faultSubject(request.api.document.contract.operation(of: call))
        }
        let faults = request.api.engine.faults.active.filter { fault in
            (fault.effect as? AIFault)?.place == .quota && fault.isInEffect(at: request.now)
                && subjects.contains(where: fault.rule.matches)
        }
        for fault in faults { request.api.engine.setUps.use(.fault(fault.name)) }
        var reported = self
        if !faults.isEmpty { reported.used = max(used, limit) }
        return reported
    }

    var json: JSON { ["limit": .int(limit), "used": .int(used), "remaining": .int(remaining)] }

    /// The remaining count does not yet include the current request. Read in source: server-behaviour 9.4.
    private func headers(remaining: Int64) -> Headers {
        [
            ("X-RateLimit-Limit", String(limit)), ("X-RateLimit-Remaining", String(remaining)),
            ("X-RateLimit-Reset", String(reset.secondsRoundedDown)),
        ]
    }

    /// Throws if the quota is used up. After this check, the response has the rate-limit headers whatever its status.
    /// Read in source: server-behaviour 9.4.
    func check(_ request: Request) throws {
        let isUsedUp = remaining == 0 || request.fault(.quota) != nil
        request.api.headers = headers(remaining: isUsedUp ? 0 : remaining)
        if isUsedUp { throw kind.problem }
    }
}

// MARK: - Legacy endpoints that preceded /accounts/{id}/ai/usage (server-behaviour 1, the last table)

extension AIQuota {
    /// The handlers by HTTP method. GET returns the remaining count, and PUT adds to it.
    static func handlers(_ kind: Kind, renamed name: String) -> [String: Handler] {
        [
            "GET": { request in
                let account = try Accounts.pathAccount(request)
                let quota = try AIQuota(kind, account: account, request).reported(to: request)
                return HTTPResponse.success([
                    "id": .int(account), "accountId": .int(account), "requestCount": .int(quota.remaining),
                    "monthlyLimit": .int(quota.limit), "dateCreated": .string(quota.periodStart.rfc3339()),
                    "dateModified": nil, "nextResetDate": .string(quota.reset.rfc3339()),
                ])
            },
            "PUT": { request in
                let account = try Accounts.pathAccount(request)
                let count = try Accounts.accountFields(request).uint("count") ?? 0
                try Accounts.add(count, to: "extra_\(kind.rawValue)", of: account, request)
                return HTTPResponse.success([name: .int(try AIQuota(kind, account: account, request).remaining)])
            },
        ]
    }
}
