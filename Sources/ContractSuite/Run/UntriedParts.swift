import ContractReport
import OpenAPIContract
import Synchronization

/// Lists the operations, request fields and query parameters that only the user's document has, and that the run has
/// not seen working.
enum UntriedParts {
    static func list(in recorder: Recorder) {
        let (coverage, stored) = recorder.state.withLock { ($0.report.coverage, $0.fieldsReadBack) }
        let successful = Set(coverage.rows.filter { $0.seen.keys.contains { $0 / 100 == 2 } }.map(\.operationID))
        let builtIn = Dictionary(grouping: recorder.builtInDocument.operations, by: \.route)
        var lines: Set<String> = []
        for operation in recorder.document.operations {
            guard let known = builtIn[operation.route]?.first else {
                if !successful.contains(operation.id) {
                    let route = "\(operation.method) \(operation.pathTemplate)"
                    lines.insert(
                        "\(operation.id == route ? route : "\(operation.id) (\(route))"), which never succeeded")
                }
                continue
            }
            if known.isDeprecated { continue }
            for name in operation.settableFields.subtracting(known.settableFields).subtracting(stored) {
                lines.insert("\(name), which the suite never set and read back")
            }
            for parameter in operation.parameters where parameter.location == .query && !parameter.isRequired {
                if known.parameters.contains(where: { $0.name == parameter.name }) { continue }
                lines.insert("the parameter \(parameter.name) of \(operation.id), which the suite does not know")
            }
        }
        for line in lines.sorted() { recorder.change { $0.addUnchecked(line) } }
    }
}

extension Operation {
    fileprivate var route: String { "\(method) \(pathPattern)" }

    /// The fields of the request's body, under names such as `jobs.priority`, which a row's POST and PUT share.
    fileprivate var settableFields: Set<String> {
        guard let schema = requestBody?.content.first?.schema else { return [] }
        let body = SchemaOutline(schema, depth: 3)
        let fields = (body.element ?? body).fields.filter { !$0.value.isReadOnly }.keys
        return Set(fields.map { (literalSegments + [$0]).joined(separator: ".") })
    }
}
