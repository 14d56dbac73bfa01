import Foundation
import Scheduler0Testing
import Testing

// The Swift driver of Fixtures/test-packages.

private let environment = ProcessInfo.processInfo.environment
private let cases = (try? JSON.parse(environment["CASES"] ?? "{}"))?.objectValue ?? [:]

@Test(arguments: cases.keys) func sharedCase(name: String) async throws {
    try await withWorld(options(#require(cases[name]))) { world in
        let runner = try #require(environment["CASE_RUNNER"])
        let url = "\(runner)?case=\(name)&url=\(world.baseURL)&apiKey=\(world.login.apiKey ?? "")"
        let response = try await HTTPTransport().exchange(
            TransportRequest(method: "GET", url: url, headers: []), timeout: .seconds(120))
        let status = response.status
        #expect(status == 200, "\(String(decoding: response.body, as: UTF8.self))")
    }
}

private func options(_ json: JSON) -> TestWorld.Options {
    var options = TestWorld.Options()
    for (name, value) in json.objectValue ?? [:] {
        let text = value.stringValue ?? ""
        let texts = value.arrayValue?.compactMap(\.stringValue) ?? []
        let fields = value.objectValue ?? [:]
        switch name {
        case "seed": options.seed = .file(text)
        case "now": options.now = Timestamp(text: text)
        case "clock": options.clock = .init(rawValue: text)
        case "profile": options.profile = .init(rawValue: text)
        case "quirks": for (quirk, isOn) in fields { options.quirks[quirk] = isOn.boolValue }
        case "apiLevel": options.apiLevel = .init(rawValue: text)
        case "deliveries": options.deliveries = .init(rawValue: text)
        case "executionQuota": options.executionQuota = value.intValue.map { .atMost(Int($0)) } ?? .unlimited
        case "webhookTimeout": options.webhookTimeout = Span(goDuration: text).map { .atMost($0) } ?? .unlimited
        case "faults": options.faults = fields.map { .init($0.key, $0.value.objectValue ?? [:]) }
        case "strict": options.strict = value.boolValue
        case "acceptDifferences": options.acceptDifferences = texts
        case "variant": options.variant = text
        case "accept": options.accept = texts
        default: Issue.record("Swift has no option \(name)")
        }
    }
    return options
}
