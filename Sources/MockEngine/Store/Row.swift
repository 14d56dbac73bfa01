import CScheduler0SQLite

/// The row a statement stands on, read by position straight from SQLite.
package struct Row {
    private let statement: OpaquePointer

    package init(_ statement: OpaquePointer) { self.statement = statement }

    /// The tables say which columns may be null; a query that reads such a column as one that may not is wrong.
    package subscript<Value: StoredValue>(index: Int) -> Value {
        precondition(
            Value.mayBeNull || sqlite3_column_type(statement, CInt(index)) != SQLITE_NULL,
            "column \(index) is null, which a \(Value.self) cannot be")
        return Value(statement, column: CInt(index))
    }
}

/// The values bound to a statement, in their order.
package struct SQLArguments: ExpressibleByArrayLiteral {
    private var values: [any StoredValue]

    package init(_ values: [any StoredValue]) { self.values = values }

    package init(arrayLiteral values: any StoredValue...) { self.values = values }

    package mutating func append(_ value: any StoredValue) { values.append(value) }

    /// Binds all of them; answers SQLite's code of the first that fails, 0 when none does.
    package func bind(to statement: OpaquePointer) -> CInt {
        for (index, value) in values.enumerated() {
            let code = value.bind(to: statement, at: CInt(index + 1))
            if code != 0 { return code }
        }
        return 0
    }

    package var count: Int { values.count }
}
