import HTTPSyntax
import Scheduler0API
import WireJSON

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension Scheduler0 {
    enum Method: String {
        case get = "GET"
        case post = "POST"
        case put = "PUT"
        case delete = "DELETE"
    }

    typealias Query = [(name: String, value: String?)]

    /// Sends a request, and decodes the `data` field of its response.
    ///
    /// - Parameter operation: The name of the calling method, which is also the OpenAPI operation ID.
    func receive<Content: ResponseContent>(
        _ method: Method, _ path: String, query: Query = [], body: (any Encodable)? = nil, account: Int64?,
        isOpen: Bool = false, operation: String = #function
    ) async throws(Scheduler0Error) -> Content {
        let request = try request(method, path, query, body, account, isOpen: isOpen, operation)
        let response = try await exchange(request)
        guard checksResponseShapes else { return try Self.decoded(response) }
        let checked: ShapeChecked<Content> = try Self.decoded(response)
        return checked.content
    }

    /// Sends a request, and checks only that its response reports success.
    func send(
        _ method: Method, _ path: String, query: Query = [], body: (any Encodable)? = nil, account: Int64?,
        operation: String = #function
    ) async throws(Scheduler0Error) {
        let request = try request(method, path, query, body, account, isOpen: false, operation)
        try Self.requireSuccess(try await exchange(request))
    }

    /// Percent-encodes a string for use as one segment of a path.
    func segment(_ text: String) -> String { text.percentEncoded() }

    private func request(
        _ method: Method, _ path: String, _ query: Query, _ body: (any Encodable)?, _ account: Int64?, isOpen: Bool,
        _ operation: String
    ) throws(Scheduler0Error) -> TransportRequest {
        var headers = isOpen ? [] : authentication.headers
        if !isOpen, let account = account ?? self.account { headers.append(HeaderField("X-Account-ID", "\(account)")) }
        headers.append(HeaderField("Content-Type", "application/json"))
        headers.append(HeaderField("Accept", "application/json"))
        return TransportRequest(
            operationID: String(operation.prefix { $0 != "(" }), method: method.rawValue,
            url: "\(baseURL)/api/v1\(path)\(Escaping.queryText(query))", headers: headers,
            body: try body.map(Self.encoded) ?? [])
    }

    private static func encoded(_ body: any Encodable) throws(Scheduler0Error) -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        do {
            return Array(try encoder.encode(body))
        } catch {
            // Encoding fails only for a number that JSON cannot represent, which is infinity or NaN.
            throw .undecodable(status: 0, reason: "the request cannot be written as JSON: \(error)", body: "")
        }
    }

    // MARK: - Responses

    /// Checks the body of a 2xx response. Older servers send errors with that status, and gateways send login pages.
    private static func requireSuccess(_ response: TransportResponse) throws(Scheduler0Error) {
        if response.body.allSatisfy(" \t\r\n".utf8.contains) { return }
        let json = try? JSON.parse(response.body)
        if json?["success"]?.boolValue == true || json?.objectValue?.isEmpty == true || json?.isNull == true { return }
        let _: JSON = try decoded(response)
    }

    private static func decoded<Content: Decodable>(
        _ response: TransportResponse
    ) throws(Scheduler0Error) -> Content {
        let envelope: Envelope<Content>
        do {
            envelope = try JSONDecoder().decode(Envelope<Content>.self, from: Data(response.body))
        } catch {
            throw .unexpected(response, DecodingWords.message(for: error))
        }
        switch envelope {
        case .content(let content): return content
        case .refusal: throw .refused(.init(response))
        }
    }
}

/// The JSON object that wraps every response. Read in source: server-behaviour 0.1.
private enum Envelope<Content: Decodable>: Decodable {
    case content(Content)
    /// The field `success` is false. Older servers send this even with a 2xx status (sdk-behaviour 3).
    case refusal

    enum CodingKeys: CodingKey { case data, success }

    init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        if try container.decodeIfPresent(Bool.self, forKey: .success) == false {
            self = .refusal
        } else {
            self = .content(try container.decode(Content.self, forKey: .data))
        }
    }
}
