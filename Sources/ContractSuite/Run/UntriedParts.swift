import ContractReport
import OpenAPIContract
import Synchronization

/// Lists the operations, request fields and query parameters that only the user's document has, and that the run has
/// not seen working.
enum UntriedParts {
    static func list(in recorder: Recorder) {
        let (routes, stored) = recorder.state.withLock { ($0.routes, $0.fieldsReadBack) }
        let operations = recorder.operations
        var fields: Set<String> = []
        var lines = operations.unreachable.map { "\($0.nameAndRoute), which has no plain path under /api/v1" }
        for operation in operations.documented where operation.builtIn?.isDeprecated != true {
            if operation.isCustom, !routes.hasServed(operation.id) {
                lines.append("\(operation.contract.nameAndRoute), which \(whyUntried(operation, recorder))")
                continue
            }
            fields.formUnion(operation.customFields)
            for parameter in operation.contract.parameters where parameter.location == .query && !parameter.isRequired {
                if operation.builtIn?.parameters.contains(where: { $0.name == parameter.name }) == true { continue }
                lines.append("the parameter \(parameter.name) of \(operation.name), which the suite does not know")
            }
        }
        lines += fields.subtracting(stored).map { "\($0), which the suite never set and read back" }
        let optional = operations.omitted.filter { !$0.isDeprecated && !$0.isCore }
        let absent = optional.filter { routes.contains($0.id) || routes.unreached.contains($0.id) }
        for operation in absent {
            let reason =
                routes.contains(operation.id)
                ? "neither your document nor the server has" : "your document lacks, and an access check did not reach"
            lines.append("\(operation.contract.nameAndRoute), which \(reason)")
        }
        for line in lines { recorder.change { $0.addUnchecked(partOfDocument: line) } }
        guard !operations.omitted.isEmpty else { return }
        recorder.change {
            if !absent.isEmpty {
                $0.verdictRemarks.append("not checked: all that needs a route which the server lacks")
            }
            $0.notes.append(
                "your document lacks \(operations.omitted.count) of the built-in operations; where a scenario used "
                    + "one, the built-in document judged the response")
        }
    }

    private static func whyUntried(_ operation: SuiteOperation, _ recorder: Recorder) -> String {
        guard operation.isCustomWrite, !recorder.permissions.allow(.unknown) else { return "never succeeded" }
        guard RowID.isUnderUnknownRow(operation.path()) else {
            return "was withheld: this write needs --may-harm, the operator's login and no --account-id"
        }
        guard recorder.permissions.hasOwnAccount else { return "was withheld: this write \(SkipReason.noOwnAccount)" }
        let isPartlyWithheld = recorder.state.withLock { $0.guarded.withheldWrites.contains(operation.id) }
        return "never succeeded"
            + (isPartlyWithheld
                ? "; other IDs than \(RowID.unknown), and a request without an account, need --may-harm" : "")
    }
}

extension SuiteOperation {
    /// The custom fields of the request's body, under names such as `jobs.priority`, which a row's POST and PUT share.
    fileprivate var customFields: [String] {
        contract.settableFields.subtracting(builtIn?.settableFields ?? [])
            .map { (literalSegments + [$0]).joined(separator: ".") }
    }
}

extension Operation {
    fileprivate var settableFields: Set<String> {
        guard let bodySchema else { return [] }
        let body = SchemaOutline(bodySchema, depth: 3)
        return Set((body.element ?? body).fields.filter { !$0.value.isReadOnly }.keys)
    }
}
