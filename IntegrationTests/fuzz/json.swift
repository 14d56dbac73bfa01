import WireJSON

/// Whatever parses can be written, and the compact and the indented form parse to the same value.
func check(_ bytes: [UInt8]) throws {
    _ = try? bytes.withUnsafeBytes { try JSONSkimmer.members(of: $0) }
    guard let value = try? JSON.parse(bytes) else { return }
    let compact = try JSON.parse(value.serialized())
    let indented = try JSON.parse(value.prettyPrinted())
    precondition(compact.serialized() == indented.serialized())
}
