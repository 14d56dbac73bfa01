package import WireJSON

extension Schema {
    /// Applies `change` to each string in `value` whose schema has the format `date-time`.
    package func changingDates(in value: JSON, _ change: (String) -> String) -> JSON {
        SchemaShape(self).rewriting(value) { part, shape in
            guard let text = part.stringValue, shape.isDateTime else { return part }
            return .string(change(text))
        }
    }

    /// Applies `change` to each object in `value` whose schema declares properties. Maps and free-form objects are
    /// skipped.
    package func changingObjects(in value: JSON, _ change: (inout JSONObject) -> Void) -> JSON {
        SchemaShape(self).rewriting(value) { part, shape in
            guard var object = part.objectValue, shape.hasNamedFields else { return part }
            change(&object)
            return .object(object)
        }
    }
}

extension SchemaShape {
    /// Passes each part of `value` that a schema describes through `change`, innermost first.
    fileprivate func rewriting(_ value: JSON, _ change: (JSON, SchemaShape) -> JSON) -> JSON {
        if CallStack.isLow { return CallStack.extended { rewriting(value, change) } }
        switch value {
        case .array(let elements):
            let shape = elementShape
            return change(.array(elements.map { shape.rewriting($0, change) }), self)
        case .object(let object):
            var rewritten = JSONObject()
            for (name, field) in object {
                rewritten.append(name, (memberShape(name) ?? mapValueShape).rewriting(field, change))
            }
            return change(.object(rewritten), self)
        case .null, .bool, .int, .double, .bigNumber, .string: return change(value, self)
        }
    }

    fileprivate var hasNamedFields: Bool {
        applying.contains { $0.rules.object?.properties.properties.isEmpty == false }
    }

    fileprivate var isDateTime: Bool {
        applying.flatMap(\.rules.strings).contains { if case .format(.dateTime) = $0 { true } else { false } }
    }
}
