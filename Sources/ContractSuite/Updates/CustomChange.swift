import OpenAPIContract
package import WireJSON

/// A custom value that an update of its row has changed without naming it.
package struct CustomChange {
    /// What the schemas of the requests that create and update a row say of a field.
    package enum Access: Sendable {
        case unlisted, readOnly, settable

        init(_ schemas: [SchemaOutline]) {
            self = schemas.isEmpty ? .unlisted : schemas.allSatisfy(\.isReadOnly) ? .readOnly : .settable
        }
    }

    package enum Verdict: Sendable {
        case allowed
        /// It is a version or the date of the last update only if another update raises it too.
        case mustGrowAgain
        /// It follows from other fields only if it returns when the update is undone.
        case mustReturn
        case lost
    }

    /// The names of the fields that lead from the row to the value.
    let fields: [String]
    let old: JSON
    let new: JSON
    let access: Access

    package init(fields: [String], old: JSON, new: JSON, access: Access) {
        (self.fields, self.old, self.new, self.access) = (fields, old, new, access)
    }

    /// The changes of one custom field, or of the values inside it.
    ///
    /// - Parameter schemas: Those that the requests have for this field.
    static func all(
        at fields: [String], from old: JSON, to new: JSON, by comparison: Comparison, schemas: [SchemaOutline],
        access: Access
    ) -> [CustomChange] {
        if CallStack.isLow {
            return CallStack.extended {
                all(at: fields, from: old, to: new, by: comparison, schemas: schemas, access: access)
            }
        }
        let whole = [CustomChange(fields: fields, old: old, new: new, access: access)]
        guard old.objectValue != nil, new.objectValue != nil, !new.isUnset else { return whole }
        return comparison.changedFields(from: old, to: new).flatMap { name in
            // A map that has other keys now has another value, and is not empty.
            if new[name] == .none, comparison.isMap { return whole }
            let inner = schemas.compactMap { $0.fields[name] }
            return all(
                at: fields + [name], from: old.field(name), to: new.field(name), by: comparison[name], schemas: inner,
                access: access == .settable && !inner.isEmpty ? Access(inner) : access)
        }
    }

    /// - Parameter mayBeDerived: Whether the value could follow from the updated field, as a next run does from a spec.
    package func verdict(mayBeDerived: Bool) -> Verdict {
        let hasGrown = new.exceeds(old)
        if access == .settable { return hasGrown ? .mustGrowAgain : .lost }
        return !new.isUnset || hasGrown || access == .unlisted && mayBeDerived ? .allowed : .mustReturn
    }

    func value(in row: JSON) -> JSON { fields.reduce(row) { $0.field($1) } }
}

extension JSON {
    /// Whether this is a higher number or a later date.
    func exceeds(_ old: JSON) -> Bool {
        if let number = doubleValue { return number > old.doubleValue ?? (old.isUnset ? 0 : .infinity) }
        guard let instant, !isUnset else { return false }
        return old.instant.map { instant > $0 } ?? old.isUnset
    }
}
