import CScheduler0SQLite
package import CivilTime

/// A value that can be bound to a statement's parameter and read from a column.
package protocol StoredValue {
    /// Returns SQLite's result code.
    func bind(to statement: OpaquePointer, at position: CInt) -> CInt
    /// Reads a column. The column can be null only if `mayBeNull` is true.
    init(_ statement: OpaquePointer, column: CInt)
    static var mayBeNull: Bool { get }
}

extension StoredValue {
    package static var mayBeNull: Bool { false }
}

extension Int64: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        sqlite3_bind_int64(statement, position, self)
    }
    package init(_ statement: OpaquePointer, column: CInt) { self = sqlite3_column_int64(statement, column) }
}

extension Int: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        Int64(self).bind(to: statement, at: position)
    }
    package init(_ statement: OpaquePointer, column: CInt) { self.init(Int64(statement, column: column)) }
}

extension Bool: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        Int64(self ? 1 : 0).bind(to: statement, at: position)
    }
    package init(_ statement: OpaquePointer, column: CInt) { self = Int64(statement, column: column) != 0 }
}

/// Instants are stored as whole milliseconds since 1970; `datetime(x / 1000, 'unixepoch')` reads them in sqlite3.
extension Instant: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        milliseconds.bind(to: statement, at: position)
    }
    package init(_ statement: OpaquePointer, column: CInt) { self.init(milliseconds: Int64(statement, column: column)) }
}

/// This is `SQLITE_TRANSIENT`, which tells SQLite to copy the bytes that are bound.
private let transient = unsafeBitCast(-1, to: sqlite3_destructor_type.self)

extension String: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        var text = self
        return text.withUTF8 { bytes in
            // An empty string may have no address, which SQLite would take for null.
            guard let start = bytes.baseAddress else { return sqlite3_bind_text(statement, position, "", 0, transient) }
            return start.withMemoryRebound(to: CChar.self, capacity: bytes.count) {
                sqlite3_bind_text(statement, position, $0, CInt(bytes.count), transient)
            }
        }
    }

    package init(_ statement: OpaquePointer, column: CInt) {
        let start = sqlite3_column_text(statement, column)
        let count = Int(sqlite3_column_bytes(statement, column))
        self.init(decoding: UnsafeBufferPointer(start: start, count: count), as: UTF8.self)
    }
}

struct Blob: StoredValue {
    let bytes: [UInt8]

    init(bytes: [UInt8]) { self.bytes = bytes }

    func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        bytes.isEmpty
            ? sqlite3_bind_zeroblob(statement, position, 0)
            : sqlite3_bind_blob(statement, position, bytes, CInt(bytes.count), transient)
    }

    init(_ statement: OpaquePointer, column: CInt) {
        let start = sqlite3_column_blob(statement, column)
        bytes = Array(UnsafeRawBufferPointer(start: start, count: Int(sqlite3_column_bytes(statement, column))))
    }
}

extension Optional: StoredValue where Wrapped: StoredValue {
    package func bind(to statement: OpaquePointer, at position: CInt) -> CInt {
        self?.bind(to: statement, at: position) ?? sqlite3_bind_null(statement, position)
    }
    package init(_ statement: OpaquePointer, column: CInt) {
        self = sqlite3_column_type(statement, column) == SQLITE_NULL ? .none : .some(Wrapped(statement, column: column))
    }
    package static var mayBeNull: Bool { true }
}
