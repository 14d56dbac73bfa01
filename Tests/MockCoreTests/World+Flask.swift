import CivilTime

@testable import MockCore

extension World {
    /// The validated response to a request whose path begins with `/scheduler`.
    func handleFlask(_ call: HTTPRequest, wall: Instant) -> HTTPResponse {
        guard case .response(let response) = handle(call, wall: wall) else { return .pageNotFound }
        let check = ContractCheck(document.contract(serving: call.path), isStrict: options.strictContract)
        return check(response, to: call)
    }
}
