import CivilTime
import Scheduler0API
import WireJSON

/// `/features` and the features of an account. Read in source: server-behaviour 9.2.
enum Features {
    static let handlers: [String: Handler] = [
        "listFeatures": list, "addFeatureToAccount": add, "removeFeatureFromAccount": remove,
        "addAllFeaturesToAccount": addAll, "removeAllFeaturesFromAccount": removeAll,
    ]

    static func held(by account: Int64, _ db: Database) throws -> Set<Feature> {
        let ids = try db.all(
            "SELECT feature_id FROM account_features WHERE account_id = ?", [account]
        ) { $0[0] as Int64 }
        return Set(ids.compactMap(Feature.init(rawValue:)))
    }

    /// The response is a plain array without paging.
    private static func list(_ request: Request) throws -> HTTPResponse {
        let created = request.api.engine.createdAt.rfc3339()
        return .success(
            .array(
                Feature.allCases.map {
                    [
                        "id": .int($0.rawValue), "name": .string($0.name), "dateCreated": .string(created),
                        "dateModified": nil,
                    ]
                }))
    }

    static func json(ofAccount id: Int64, _ request: Request) throws -> JSON {
        let held = try held(by: id, request.db)
        if held.isEmpty, request.api.meets(.zeroDates) { return .null }
        return .array(
            Feature.allCases.filter(held.contains).map {
                ["accountId": .int(id), "featureId": .int($0.rawValue), "feature": .string($0.name)]
            })
    }

    private static func add(_ request: Request) throws -> HTTPResponse {
        let account = try Accounts.pathID(request)
        let id = try featureID(request)
        if id == 0 { try request.api.refuse(.zeroIsAValue, .featureUnknown(0), at: "/featureId") }
        guard let feature = Feature(rawValue: id) else {
            throw id == 0 ? Problem.featureIDRequired : .featureUnknown(id)
        }
        try Accounts.mustExist(account, request, onRealServer: .ownerMissing.withType)
        try give(feature, to: account, request)
        return .success(["featureId": .int(feature.rawValue)], status: 201)
    }

    private static func remove(_ request: Request) throws -> HTTPResponse {
        let account = try Accounts.pathID(request)
        let id = try featureID(request)
        guard id > 0 else { throw Problem.featureIDRequired }
        let message = "the real server returns 204 for the unknown feature \(id)"
        guard
            Feature(rawValue: id) != nil
                || request.api.meets(.unknownFeaturesRemoved, message)
        else { throw Problem.featureUnknown(id) }
        try checkRemoval(from: account, success: 204, request)
        try request.db.run("DELETE FROM account_features WHERE account_id = ? AND feature_id = ?", [account, id])
        return .noContent
    }

    private static func addAll(_ request: Request) throws -> HTTPResponse {
        let account = try Accounts.pathID(request)
        try Accounts.mustExist(account, request, onRealServer: .ownerMissing.withType)
        for feature in Feature.allCases { try give(feature, to: account, request) }
        return .success(["message": "All features added successfully"])
    }

    private static func removeAll(_ request: Request) throws -> HTTPResponse {
        let account = try Accounts.pathID(request)
        try checkRemoval(from: account, success: 200, request)
        try request.db.run("DELETE FROM account_features WHERE account_id = ?", [account])
        return .success(["message": "All features removed successfully"])
    }

    private static func featureID(_ request: Request) throws -> Int64 {
        try Accounts.accountFields(request).uint("featureId") ?? 0
    }

    private static func checkRemoval(from account: Int64, success: Int, _ request: Request) throws {
        if try Accounts.exists(account, request) { return }
        let message = "the real server returns \(success) for the unknown account \(account)"
        guard request.api.meets(.unknownAccountsUnchecked, message) else {
            throw Problem.accountUnknown
        }
    }

    /// Feature 3 adds its executions each time it is granted, and reactivates the account's jobs.
    private static func give(_ feature: Feature, to account: Int64, _ request: Request) throws {
        try request.db.run(
            "INSERT OR IGNORE INTO account_features (account_id, feature_id) VALUES (?, ?)",
            [account, feature.rawValue])
        guard feature == .executions100KPerMonth else { return }
        try Accounts.add(Accounts.featuredExecutions, to: "execution_count", of: account, request)
        try AccountJobs(api: request.api, db: request.db, account: account).activate()
    }
}
