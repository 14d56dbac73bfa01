package import CivilTime
import Scheduler0MockUserInput
package import WireJSON

/// Typed access to the values of a control request. They have been validated already, so no accessor throws.
package struct ControlValues: Sendable {
    package let json: JSON

    init(_ json: JSON) { self.json = json }

    package func has(_ name: String) -> Bool { json[name] != nil }
    package func text(_ name: String) -> String? { json[name]?.stringValue }
    package func number(_ name: String) -> Int64? { json[name]?.intValue }
    package func flag(_ name: String) -> Bool { json[name]?.boolValue ?? false }
    package func span(_ name: String) -> Span? { text(name).flatMap(Span.init(input:)) }
    package func instant(_ name: String) -> Instant? { text(name).flatMap { Instant(input: $0) } }
    package func list(_ name: String) -> [ControlValues] { (json[name]?.arrayValue ?? []).map(ControlValues.init) }
}
