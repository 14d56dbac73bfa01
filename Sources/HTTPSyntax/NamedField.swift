/// A header as a struct. Tuples are not `Hashable`, so types that are keep their headers in this form.
package protocol NamedField {
    var name: String { get }
    var value: String { get }
}

/// The lookups of ``Headers``.
extension Array where Element: NamedField {
    package subscript(name: String) -> String? { first { $0.name.isSame(ignoringCaseOf: name) }?.value }

    package func values(of name: String) -> [String] {
        filter { $0.name.isSame(ignoringCaseOf: name) }.map(\.value)
    }

    package mutating func remove(_ names: String...) {
        removeAll { field in names.contains { $0.isSame(ignoringCaseOf: field.name) } }
    }
}
