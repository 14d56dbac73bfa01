import CScheduler0SQLite

/// The current row of a statement. It reads directly from SQLite, so it is valid only until the next step.
package struct Row {
    private let statement: OpaquePointer

    package init(_ statement: OpaquePointer) { self.statement = statement }

    /// Reads a column by position, which suits a query of up to three columns. Wider ones use `SelectedColumn`.
    /// A nullable column must be read as an optional, or a null traps.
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

    /// Returns SQLite's code for the first value that fails to bind, or 0 on success.
    package func bind(to statement: OpaquePointer) -> CInt {
        for (index, value) in values.enumerated() {
            let code = value.bind(to: statement, at: CInt(index + 1))
            if code != 0 { return code }
        }
        return 0
    }

    package var count: Int { values.count }
}
