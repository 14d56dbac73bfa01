import MockEngine

extension Differences {
    /// Returns whether the quirk is on, and notes a difference either way. The closure `realBehaviour` describes what
    /// the real server does.
    func isOnElseReport(
        _ quirk: Quirk, of quirks: Set<Quirk>, when condition: Condition, at pointer: String = "",
        _ realBehaviour: () -> String
    ) -> Bool {
        let isOn = markTriggered(quirk, of: quirks)
        note(quirk, isReproduced: isOn, when: condition, at: pointer, realBehaviour)
        return isOn
    }

    func note(
        _ quirk: Quirk, isReproduced: Bool, when condition: Condition, at pointer: String = "",
        _ realBehaviour: () -> String
    ) {
        if isReproduced, mildest == .ofSeed { return }
        let standing = isReproduced ? (quirk.isAnnounced ? .announced : .reproduced) : standing(of: quirk)
        note(quirk, as: standing, when: condition, at: pointer, realBehaviour)
    }

    /// What the quirk means for a test where the mock does not reproduce it.
    func standing(of quirk: Quirk) -> Difference.Standing {
        if let mildest { return mildest }
        switch quirk.treatment {
        case .harms: return .grave
        case .harmsAboveFirstLevel, .refusedInProduction: return isAtFirstLevel ? .usual : .grave
        default: return .usual
        }
    }

    func note(
        _ quirk: Quirk, as standing: Difference.Standing, when condition: Condition, at pointer: String,
        _ realBehaviour: () -> String
    ) {
        note(quirk.name, condition, standing) {
            Difference(name: quirk.name, pointer: pointer, sentence: realBehaviour(), instead: quirk.facts.instead)
        }
    }

    /// Runs `body`. The differences that it notes get this standing, unless it is nil or they are a seed's.
    func excusing<Value>(as standing: Difference.Standing?, _ body: () throws -> Value) rethrows -> Value {
        let before = mildest
        mildest = before ?? standing
        defer { mildest = before }
        return try body()
    }

    /// Returns whether the quirk is on, and if so records that it was triggered. Call it only where the quirk changes
    /// the outcome.
    @discardableResult
    func markTriggered(_ quirk: Quirk, of quirks: Set<Quirk>) -> Bool {
        guard quirks.contains(quirk) else { return false }
        if mildest == .ofSeed { return true }
        if !triggeredQuirks.contains(quirk) { triggeredQuirks.append(quirk) }
        if !quirksOfRequest.contains(quirk) { quirksOfRequest.append(quirk) }
        return true
    }

    /// Ends the request, and names its differences and its reproduced quirks in the response.
    func mark(_ response: HTTPResponse, to request: HTTPRequest) -> HTTPResponse {
        var response = response
        response.differences = endRequest(status: response.status, isCounted: !request.isFromContractSuite)
        response.notes.quirks = quirksOfRequest
        if !response.differences.isEmpty {
            response.headers.append(("X-Mock-Differs", response.differences.map(\.name).joined(separator: ", ")))
        }
        if !quirksOfRequest.isEmpty {
            response.headers.append(("X-Mock-Quirks", quirksOfRequest.map(\.name).joined(separator: ", ")))
        }
        return response
    }
}
