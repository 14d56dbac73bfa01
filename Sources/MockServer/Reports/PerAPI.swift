import MockCore
import Synchronization

/// A value for each API. It is made at its first use, so that a run reads only the OpenAPI documents that it needs.
final class PerAPI<Value: Sendable>: Sendable {
    private let make: @Sendable (APIName) throws -> Value
    private let values = Mutex<[APIName: Value]>([:])

    init(_ make: @escaping @Sendable (APIName) throws -> Value) { self.make = make }

    subscript(api: APIName) -> Value {
        get throws {
            if let value = values.withLock({ $0[api] }) { return value }
            let value = try make(api)
            values.withLock { $0[api] = value }
            return value
        }
    }
}
