import Foundation
import MockServer
import Scheduler0Client
import Sockets
import Testing
import WireJSON

struct PrintingTests {
    @Test(arguments: [
        Authentication.key("plum", secret: "plum"), .operator(username: "ada", password: "plum"),
        .operatorActing(as: "plum", username: "ada", password: "plum"),
    ])
    func aPrintedClientHidesItsSecrets(login: Authentication) throws {
        let client = try Scheduler0(baseURL: "http://ada:plum@127.0.0.1:7070", authentication: login)
        var text = "\(client) \([client]) \(String(reflecting: login)) \(login.headers)"
        dump(client, to: &text)
        #expect(text.contains("http://127.0.0.1:7070"))
        #expect(!text.contains("plum") && !text.contains("Basic"))
    }

    @Test func errorsHaveALocalizedDescription() {
        let errors: [any Error] = [
            ControlError(status: 400, error: "the cause", hint: ""), TransportError.unreachable("the cause"),
            JSONError(message: "the cause", offset: 0), Scheduler0Error.unreachable("the cause"),
            StartError("the cause"),
        ]
        for error in errors { #expect(error.localizedDescription.contains("the cause")) }
    }

    @Test func aFailedExpectationShowsJSON() {
        let json: JSON = ["ids": [1, "a", nil]]
        #expect(String(describingForTest: json) == #"{"ids":[1,"a",null]}"#)
        #expect(String(describingForTest: [json]) == #"[{"ids":[1,"a",null]}]"#)
    }
}
