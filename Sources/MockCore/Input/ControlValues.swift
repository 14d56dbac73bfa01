public import CivilTime
import Scheduler0MockUserInput
public import WireJSON

/// Typed access to the values of a control request. They have been validated already, so no accessor throws.
public struct ControlValues: Sendable {
    public let json: JSON

    init(_ json: JSON) { self.json = json }

    public func has(_ name: String) -> Bool { json[name] != nil }
    public func text(_ name: String) -> String? { json[name]?.stringValue }
    public func number(_ name: String) -> Int64? { json[name]?.intValue }
    public func flag(_ name: String) -> Bool { json[name]?.boolValue ?? false }
    public func span(_ name: String) -> Span? { text(name).flatMap(Span.init(input:)) }
    public func instant(_ name: String) -> Instant? { text(name).flatMap { Instant(input: $0) } }
    public func list(_ name: String) -> [ControlValues] { (json[name]?.arrayValue ?? []).map(ControlValues.init) }
}
