import ContractReport
import WireJSON

/// The steps of a recording file, as `replay --list` prints them.
enum StepList {
    static func lines(_ steps: [JSON]) -> [String] {
        var table = Table(header: ["STEP", "TIME (UTC)", "KIND", "REQUEST", "RESULT"])
        table.rows += steps.enumerated().map { index, step in
            let response = step["response"] ?? .null
            let result = response.shown("status") + response.shown("error")
            let hasFailed = response["error"] != .none || response.number("status") >= 400
            let time = step.shown("at").prefix(19).replacing("T", with: " ")
            return ["\(index + 1)", String(time), step.shown("kind"), subject(of: step)].map { Table.Cell($0) }
                + [Table.Cell(result, colour: Colour(failed: hasFailed))]
        }
        return table.lines()
    }

    private static func subject(of step: JSON) -> String {
        guard let request = step["request"] else { return step.shown("variant") }
        guard step["kind"] != "webhook" else { return request.shown("url") }
        let query = request.rows("query").flatMap { pair in
            (pair.objectValue?.keys ?? []).map { "\(PlainText.oneLine($0))=\(pair.shown($0))" }
        }
        let target =
            (step["kind"] == "control" ? "/__admin" : "") + request.shown("path")
            + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
        return "\(request.shown("method")) \(target)"
    }
}
