import MockCore
import OpenAPIContract
import Scheduler0API
import Scheduler0Client
import TestTraits
import Testing
import WireJSON

/// The methods of the client and the operations of the document are the same list.
@Suite(.alone) struct OperationListTests {
    @Test func everyOperationIsAMethod() async throws {
        let document = try APIDocument.builtIn.get().contract
        var called: [String] = []
        for call in EveryOperation.calls {
            let transport = ScriptedTransport([.init(status: 200, json: #"{"data":null,"success":true}"#)])
            // The response fits no operation; what counts is what was asked.
            _ = try? await call(try client(transport))
            let request = try #require(transport.requests.first)
            called.append(request.operationID)
            let operation = try #require(document.operation(id: request.operationID), "\(request.operationID)")
            try check(request, operation, document)
        }
        #expect(called.sorted() == document.operations.map(\.id).sorted())
    }

    /// Method, path, parameters and body of a request are as the document has them.
    private func check(_ request: TransportRequest, _ operation: Operation, _ document: OpenAPIDocument) throws {
        let target = request.url.dropFirst("http://127.0.0.1:7070".count).split(separator: "?", maxSplits: 1)
        guard case .operation(let found, _) = document.match(method: request.method, path: String(target[0])) else {
            Issue.record("\(request.method) \(target[0]) is no operation")
            return
        }
        #expect(found.id == operation.id)
        let query = target.dropFirst().joined().split(separator: "&").map { pair in
            let sides = pair.split(separator: "=", maxSplits: 1).map(String.init)
            return (sides[0], (sides.last ?? "").replacing("%3A", with: ":").replacing("%2F", with: "/"))
        }
        let exchange = Exchange(
            method: request.method, path: String(target[0]), query: query,
            requestHeaders: request.headers.map { ($0.name, $0.value) }, requestBody: .bytes(request.body), status: 200)
        for violation in document.requestViolations(of: exchange, for: operation) {
            Issue.record("\(operation.id): \(violation)")
        }
    }
}
