import ContractReport
import SeededTesting
import Testing

struct SecretShapeTests {
    @Test(arguments: [
        "k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W", "5f4dcc3b5aa765d61d8327deb882cf99", "x7k2m9q4w1z8r5t3v6b0",
        "MFRGGZDFMZTWQ2LKNNWG23TP",
        "bot123456:AAH8sLk2-pQ9_xYz7Rt5Vb1Nm3", "a1b2-c3d4-e5f6-g7h8-i9j0", "abcdefghijklmnopqrstuvwxyz123456",
    ])
    func aTokenInAPathIsMasked(_ token: String) {
        #expect(SecretMask.masked(url: "https://h/a/\(token)/b?v=1") == "https://h/a/***/b?v=1")
    }

    @Test(arguments: [
        "oauth2callback", "scheduler0-daily-report-v2", "sendDailyReportV2ToCustomers", "scheduler0webhookhandler",
        "550e8400-e29b-41d4-a716-446655440000", "order-550e8400-e29b-41d4-a716-446655440000", "ORD-2026-000000123456",
        "INV20260101000012345678", "123456789012345678901234", "2026-01-01T09-00-00Z-report", "v2-oauth2-s3-sync-job1",
        "worlds/k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W", "api/v1/async-tasks/8bh1hPD1coMsZ5F98Q7m3pkm1mh",
    ])
    func aRouteStays(_ path: String) { #expect(SecretMask.masked(url: "https://h/\(path)") == "https://h/\(path)") }

    @Test(arguments: [
        "sendAppointmentReminder", "scheduler0-daily-report-v2", "orders/ORD-2026-000000123456",
        "subscription_renewal_reminder", "sendDailyReportV2ToCustomers",
    ])
    func wordsStayInThePathOfAHook(_ path: String) { aRouteStays("webhooks/\(path)") }

    @Test(arguments: ["a...z", "a...z0...9", "a...zA...Z", "a...zA...Z0...9", "a...zA...Z0...9-..._", "a...f0...9"])
    func atMostOneRandomTokenInAThousandStaysInThePathOfAHook(_ ranges: String) {
        let bytes = Array(ranges.utf8)
        let alphabet = stride(from: 0, to: bytes.count, by: 5).flatMap { place in
            bytes[place] == UInt8(ascii: "-") ? Array("-_".utf8) : Array(bytes[place]...bytes[place + 4])
        }
        var generator = SeededGenerator(seed: 1)
        let kept = (0..<2_000).count { index in
            let token = (0..<20 + index % 13).compactMap { _ in alphabet.randomElement(using: &generator) }
            return !SecretMask.masked(url: "https://h/hooks/a/\(String(decoding: token, as: UTF8.self))").hasSuffix(
                "***")
        }
        #expect(kept <= 2)
    }

    @Test(arguments: [
        (#"{"STRIPE_KEY":"k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W"}"#, #"{"STRIPE_KEY":"***"}"#),
        ("sendgridKey: k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W", "sendgridKey: ***"),
        (#"{"sortKey":"dateCreated"}"#, #"{"sortKey":"dateCreated"}"#),
        ("idempotency_key=k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W", "idempotency_key=k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W"),
        ("http://h/a;jsessionid=AB12?v=1", "http://h/a;jsessionid=***?v=1"),
        (#"{"a":"eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.c2ln"}"#, #"{"a":"***"}"#),
        ("use sk_live_0123456789ab. Thanks", "use ***. Thanks"), ("id=AKIAIOSFODNN7EXAMPLE", "id=***"),
        ("sk-learn-tutorial-part-2 hf_model_name_version_2", "sk-learn-tutorial-part-2 hf_model_name_version_2"),
        (
            #"[{"name":"Authorization","value":"x"},{"value":"y"}]"#,
            #"[{"name":"Authorization","value":"***"},{"value":"y"}]"#
        ),
        (#"{"Value":"x","Key":"DB_PASSWORD"}"#, #"{"Value":"***","Key":"DB_PASSWORD"}"#),
        (#"[{"name":"token"},{"name":"a","value":"y"}]"#, #"[{"name":"token"},{"name":"a","value":"y"}]"#),
        ("- name: TOKEN\n  value: x\n- name: A\n  value: y", "- name: TOKEN\n  value: ***\n- name: A\n  value: y"),
        ("{'name': 'token', 'value': 'x'}", "{'name': 'token', 'value': '***'}"),
        (
            #"[["Cookie", "x"], ["Accept", "y"], ["X-Token", "z"]]"#,
            #"[["Cookie", "***"], ["Accept", "y"], ["X-Token", "***"]]"#
        ),
        ("[('Authorization', 'x'), ('Accept', 'y')]", "[('Authorization', '***'), ('Accept', 'y')]"),
        (#"{"a":["Authorization","Accept"]}"#, #"{"a":["Authorization","Accept"]}"#),
        (#"[["token","name","age"]]"#, #"[["token","name","age"]]"#),
        ("sync --token x --to y", "sync --token *** --to y"), ("a --api-secret 'x y' b", "a --api-secret '***' b"),
        (#"["sync","--password","x","y"]"#, #"["sync","--password","***","y"]"#),
        ("a --token $T --no-password db --auth --v", "a --token $T --no-password db --auth --v"),
        ("give --password and --username", "give --password and --username"),
    ])
    func aSecretNeedsNoSignAfterItsName(_ text: String, _ masked: String) {
        #expect(SecretMask.masked(text: text) == masked)
    }
}
