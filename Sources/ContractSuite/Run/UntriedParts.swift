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
        var (fields, others): (Set<String>, [String]) = ([], [])
        for operation in recorder.document.operations {
            let known = builtIn[operation.route]?.first
            if known?.isDeprecated == true { continue }
            guard known != nil || successful.contains(operation.id) else {
                let route = "\(operation.method) \(operation.pathTemplate)"
                let name = operation.id == route ? route : "\(operation.id) (\(route))"
                others.append("\(name), which never succeeded")
                continue
            }
            fields.formUnion(operation.settableFields.subtracting(known?.settableFields ?? []))
            for parameter in operation.parameters where parameter.location == .query && !parameter.isRequired {
                if known?.parameters.contains(where: { $0.name == parameter.name }) == true { continue }
                others.append("the parameter \(parameter.name) of \(operation.id), which the suite does not know")
            }
        }
        // A report limits these lines. The fields come first, because its coverage shows the others too.
        let lines = fields.subtracting(stored).sorted().map { "\($0), which the suite never set and read back" }
        for line in lines + others { recorder.change { $0.addUnchecked(line) } }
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
