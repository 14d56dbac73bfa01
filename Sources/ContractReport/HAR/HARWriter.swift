import CivilTime
import HTTPSyntax
package import WireJSON

/// Writes exchanges in HAR 1.2 format, which browsers and ``HARCheck`` can read. Secrets are masked.
package struct HARWriter: Sendable {
    private let creator: JSON

    package init(creator: String, version: String) {
        self.creator = ["name": .string(creator), "version": .string(version)]
    }

    package func json(_ exchanges: [RecordedExchange]) -> JSON {
        // Firefox and Safari open no file without a page.
        let page: JSON = [
            "id": "page", "title": creator["name"] ?? "", "pageTimings": [:],
            "startedDateTime": .string((exchanges.first?.startedAt ?? .epoch).rfc3339()),
        ]
        return [
            "log": ["version": "1.2", "creator": creator, "pages": [page], "entries": .array(exchanges.map(entry))]
        ]
    }

    private func entry(_ exchange: RecordedExchange) -> JSON {
        let time = JSON.double(exchange.durationMilliseconds)
        let mask = ExchangeMask(exchange)
        return [
            "startedDateTime": .string((exchange.startedAt ?? .epoch).rfc3339()), "time": time,
            "pageref": "page", "request": request(exchange, mask), "response": response(exchange, mask), "cache": [:],
            "timings": ["send": 0, "wait": time, "receive": 0],
        ]
    }

    private func request(_ exchange: RecordedExchange, _ mask: ExchangeMask) -> JSON {
        let body = exchange.requestBody.bytes
        var request: JSONObject = [
            "method": .string(exchange.method), "url": .string(mask.masked(exchange.url)),
            "httpVersion": "HTTP/1.1", "cookies": [],
            "headers": pairs(exchange.requestHeaders, mask.masked(_:ofHeader:)),
            "queryString": pairs(exchange.query, mask.masked(_:ofParameter:)), "headersSize": -1,
            "bodySize": .int(Int64(body.count)),
        ]
        if !body.isEmpty {
            request.append(
                "postData", ["mimeType": type(exchange.requestHeaders), "text": .string(mask.masked(body: body))])
        }
        return .object(request)
    }

    private func response(_ exchange: RecordedExchange, _ mask: ExchangeMask) -> JSON {
        // The mock logs the body that GET would have returned.
        let body = exchange.method == "HEAD" ? [] : exchange.responseBody.bytes
        let location = exchange.responseHeaders["Location"] ?? ""
        return [
            "status": .int(Int64(exchange.status ?? 0)), "statusText": "", "httpVersion": "HTTP/1.1", "cookies": [],
            "headers": pairs(exchange.responseHeaders, mask.masked(_:ofHeader:)),
            "redirectURL": .string(mask.masked(location)),
            "headersSize": -1,
            "bodySize": .int(Int64(body.count)),
            "content": [
                "size": .int(Int64(body.count)), "mimeType": type(exchange.responseHeaders),
                "text": .string(mask.masked(body: body)),
            ],
        ]
    }

    private func pairs(_ fields: [RecordedExchange.Field], _ masked: (_ value: String, _ name: String) -> String)
        -> JSON
    {
        .array(fields.map { ["name": .string($0.name), "value": .string(masked($0.value, $0.name))] })
    }

    private func type(_ headers: [RecordedExchange.Field]) -> JSON {
        .string(headers["Content-Type"] ?? "")
    }
}
