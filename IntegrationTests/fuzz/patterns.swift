import OpenAPIContract
import WireJSON

/// The input is a regular expression, a space and a string. Both ways to validate the string agree.
func check(_ bytes: [UInt8]) throws {
    let parts = bytes.split(separator: 0x20, maxSplits: 1).map { JSON.string(String(decoding: $0, as: UTF8.self)) }
    guard parts.count == 2, let schema = try? Schema(["pattern": parts[0]]) else { return }
    precondition(schema.isValid(parts[1]) == schema.validate(parts[1]).isEmpty)
}
