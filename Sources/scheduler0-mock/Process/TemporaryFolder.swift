#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

#if canImport(Glibc)
    import Glibc
#endif

/// Calls `use` with the path of a new, private directory, and removes the directory afterwards.
func withTemporaryFolder<Value>(_ use: (String) throws -> Value) throws -> Value {
    let parent = FileManager.default.temporaryDirectory.path
    var template = Array("\(parent)/scheduler0-mock-XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else {
        throw CommandFailure.cannotStart("cannot create a directory in \(parent); set TMPDIR to a writable one")
    }
    let path = String(decoding: template.dropLast().map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    defer { try? FileManager.default.removeItem(atPath: path) }
    return try use(path)
}
