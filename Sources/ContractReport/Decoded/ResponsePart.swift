import WireJSON

/// A part of a response that an SDK may return as the result of a call.
struct ResponsePart {
    let path: [String]
    let sent: JSON

    /// Returns at least one part. The first is the likeliest, judged by the value's form alone.
    static func all(of response: JSON, for value: JSON) -> [ResponsePart] {
        let data = response["data"] ?? .null
        var parts = [ResponsePart(path: ["data"], sent: data)]
        func add(_ path: [String], _ sent: JSON, isLikeliest: Bool) {
            parts.insert(ResponsePart(path: path, sent: sent), at: isLikeliest ? 0 : parts.count)
        }
        if data.isPage, value.arrayValue != nil {
            // An empty page of executors has no list at all.
            let name = data.nameOfRows
            add(["data", name].compactMap(\.self), name.flatMap { data[$0] } ?? [], isLikeliest: true)
        } else if let fields = data.objectValue?.members, fields.count == 1 {
            add(["data", fields[0].key], fields[0].value, isLikeliest: value.objectValue == nil && !value.isNull)
        }
        let names = value.objectValue?.keys.map(FieldPattern.normalised) ?? []
        if names.contains("data") { add([], response, isLikeliest: names.count == 1 || names.contains("success")) }
        return parts
    }
}

extension JSON {
    /// The name of the field that has a page's rows, or nil if this is no page.
    var nameOfRows: String? { isPage ? fieldsBesidePaging.first?.key : nil }

    fileprivate var isPage: Bool {
        self["limit"] != .none && fieldsBesidePaging.allSatisfy { $0.value.isNull || $0.value.arrayValue != nil }
    }

    private var fieldsBesidePaging: [(key: String, value: JSON)] {
        (objectValue ?? [:]).filter { !["total", "offset", "limit"].contains($0.key) }
    }
}
