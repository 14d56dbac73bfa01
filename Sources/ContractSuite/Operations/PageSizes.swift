import HTTPSyntax
import OpenAPIContract
import Scheduler0Client
import Synchronization
import WireJSON

/// The sizes of a list's pages. The user's document decides them, and the built-in one those that it does not state.
struct PageSizes {
    /// The `limit` with which scenarios read all the rows that they need.
    static let usual: Int64 = 100

    let standard: Int64
    let maximum: Int64

    init(of operation: SuiteOperation?) {
        let limits = [operation?.contract, operation?.builtIn].compactMap {
            $0?.parameters.first { $0.name == "limit" && $0.location == .query }
        }
        let defaults = limits.compactMap(\.defaultValue).compactMap {
            $0.intValue ?? $0.stringValue.flatMap { Int64($0) }
        }
        maximum = limits.compactMap(\.maximum).first { $0 > 0 } ?? Self.usual
        standard = min(defaults.first ?? 10, maximum)
    }

    /// The usual size, or the largest that the list allows.
    var large: Int64 { min(Self.usual, maximum) }
}

extension Recorder {
    func pageSizes(of collection: String) -> PageSizes { PageSizes(of: operations.operation("GET", "/\(collection)")) }

    /// Reads a page of the usual size in parts, if its list allows only smaller ones. Otherwise it returns nil.
    func pageInParts(_ request: TransportRequest, timeout: Duration) async throws(TransportError) -> TransportResponse?
    {
        let url = URLParts(request.url)
        let items = (url.query ?? "").split(separator: "&").map(String.init)
        guard request.method == "GET", items.contains("limit=\(PageSizes.usual)"),
            let collection = target.apiPath(of: request.url).map({ String($0.dropFirst()) }),
            case let size = pageSizes(of: collection).large, size < PageSizes.usual
        else { return nil }
        let start = url.queryItems.first { $0.name == "offset" }.flatMap { Int64($0.value) } ?? 0
        let others = items.filter { !$0.hasPrefix("limit=") && !$0.hasPrefix("offset=") }
        var rows: [JSON] = []
        while true {
            let count = Int64(rows.count)
            let limit = min(size, PageSizes.usual - count)
            var part = request
            part.url =
                "\(url.origin)\(url.path)?"
                + (["limit=\(limit)", "offset=\(start + count)"] + others).joined(separator: "&")
            var response = try await exchange(part, timeout: timeout)
            guard response.status == 200, var data = RawResponse(response).data.objectValue else { return response }
            let page = data[collection]?.arrayValue ?? []
            rows += page
            guard page.count < limit || rows.count >= PageSizes.usual else { continue }
            (data[collection], data["limit"], data["offset"]) = (.array(rows), .int(PageSizes.usual), .int(start))
            let whole: JSON = ["data": .object(data), "success": true]
            state.withLock { $0.last?.json = whole }
            response.body = whole.serialized()
            return response
        }
    }
}
