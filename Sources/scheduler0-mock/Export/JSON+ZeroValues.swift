import WireJSON

/// Reads the rows of a Scheduler0 server. It omits fields that have Go's zero value, so a missing field has that value.
extension JSON {
    func number(_ field: String) -> Int64 { self[field]?.intValue ?? 0 }

    func line(_ field: String) -> String { self[field]?.printable ?? "" }

    func rows(_ field: String) -> [JSON] { self[field]?.arrayValue ?? [] }
}
