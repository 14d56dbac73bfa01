import ContractReport
import WireJSON

/// The steps of a recording file, as `replay --list` prints them.
enum StepList {
    static func lines(of recording: JSON) throws -> [String] {
        let steps: [Remote.RecordedStep] = try ResponseField(json: recording, source: "the recording").required("steps")
        var table = Table(header: ["STEP", "TIME (UTC)", "KIND", "REQUEST", "RESULT"])
        table.rows += steps.enumerated().map { index, step in
            let response = step.response
            let outcome = response?.error ?? response?.status?.description ?? ""
            let result = outcome + (response?.fault.map { ", fault \($0)" } ?? "")
            let hasFailed = response?.error != nil || response?.fault != nil || response?.status ?? 0 >= 400
            let time = step.at.prefix(19).replacing("T", with: " ")
            return ["\(index + 1)", String(time), step.kind, subject(of: step)].map { Table.Cell($0) }
                + [Table.Cell(result, colour: Colour(failed: hasFailed))]
        }
        return table.lines()
    }

    private static func subject(of step: Remote.RecordedStep) -> String {
        guard let request = step.request else { return step.variant ?? "" }
        guard step.kind != "webhook", let method = request.method, let path = request.path else {
            return request.url ?? ""
        }
        let parameters = request.query.compactMap(\.objectValue).flatMap(\.members)
        let query = parameters.map { "\(PlainText.oneLine($0.key))=\($0.value.printable)" }.joined(separator: "&")
        let prefix = step.kind == "control" ? "/__admin" : ""
        return "\(method) \(prefix)\(path)" + (query.isEmpty ? "" : "?\(query)")
    }
}
