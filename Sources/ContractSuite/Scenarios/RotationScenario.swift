import Scheduler0API
import Scheduler0Client
import WireJSON

/// Checks that clients' credentials stay valid when stored secrets are re-encrypted. Read in source: server-behaviour
/// 12.
enum RotationScenario {
    static let scenario = Scenario("rotation", "re-encryption of stored secrets") { test async throws(Stop) in
        guard let admin = test.callers.admin else {
            return test.skip("secrets are rotated", because: SkipReason.noAdmin)
        }
        // Even the invalid requests are skipped, because a server that wrongly accepted one would rotate its secrets.
        if let reason = test.permissions.objection(to: .cluster) {
            return test.skip("secrets are rotated", "rotateSecret", because: reason)
        }
        for (title, body, word) in [
            ("without the old key", [:], "oldSecretKey"), ("with an empty key", ["oldSecretKey": ""], "oldSecretKey"),
            ("with a key that is no hex", ["oldSecretKey": "nonsense"], "hex"),
            ("with a key of the wrong length", ["oldSecretKey": "00ff"], "16, 24 or 32"),
        ] as [(String, JSON, String)] {
            try await test.check("rotation \(title) is refused", "rotateSecret") {
                let answer = try await test.raw("POST", "/account/rotate-secret", body, as: .client(admin))
                try test.expect(answer, status: 400, word)
            }
        }
        try await test.check("credentials still authenticate after a rotation", "rotateSecret") {
            let counts = try await admin.rotateSecret(oldSecretKey: String(repeating: "0f", count: 32))
            // The suite cannot know the old key, and a real server rotates nothing with a wrong one.
            try test.expect(
                counts.credentialsRotated > 0 || !test.permissions.isMock, "credentials",
                found: counts.credentialsRotated)
            _ = try await test.client.listProjects()
        }
        try await test.check(
            "credentials still authenticate after a rotation at the old path", "rotateCredentialSecret"
        ) {
            let counts = try await admin.rotateCredentialSecret()
            try test.expect(counts.rotated > 0, "credentials", found: counts.rotated)
            _ = try await test.client.listProjects()
        }
    }
}
