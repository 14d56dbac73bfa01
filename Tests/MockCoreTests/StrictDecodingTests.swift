import MockCore
import Testing
import WireJSON

@Suite struct StrictDecodingTests {
    private static let executor: JSONObject = [
        "name": "hook", "type": "webhook_url", "webhookUrl": "/__sink/a", "webhookMethod": "POST", "createdBy": "t",
        "modifiedBy": "t",
    ]

    @Test(
        arguments: [
            ("POST /executors/456/test-invoke", ["executionTime": "2027-01-01T09:00:00"], 422, "dates-need-offset"),
            ("POST /executors/456/test-invoke", ["executionTime": ""], 422, "strict-job-decoding"),
            ("PUT /executors/456", ["dateCreated": "2026-12-31 09:00:00"], 422, "strict-job-decoding"),
            ("PUT /executors/456", ["id": "456"], 422, "strict-job-decoding"),
            ("POST /executors", ["accountId": "123"], 422, "strict-job-decoding"),
            ("POST /accounts", ["dateCreated": ""], 400, "strict-job-decoding"),
        ] as [(String, JSONObject, Int, String)], [Profile.documented, .server])
    func aFieldIsRefusedOrWarnedOf(
        row: (request: String, fields: JSONObject, status: Int, quirk: String), profile: Profile
    ) throws {
        let test = try TestWorld {
            $0.profile = profile
            $0.deliveries = .simulated
        }
        let request = row.request.split(separator: " ").map(String.init)
        let response = test.call(
            request[0], request[1], .object(JSONObject(Self.executor.members + row.fields.members)))
        #expect(profile == .server ? response.status == row.status : response.status < 300)
        #expect(test.differences.contains(row.quirk) == (profile == .documented))
    }
}
