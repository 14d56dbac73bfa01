import Scheduler0MockSecrets
import WireJSON

/// Builds short names for jobs. If a job's `data` is a JSON object, its label shows the fields that distinguish it from
/// the other jobs.
enum JobLabels {
    private typealias Field = (path: String, value: String)
    private static let longest = 200

    /// The rows of `GET jobs`, each with a `label`. Labels are printed, so secrets in them are masked.
    static func added(to rows: [JSON]) -> [JSON] {
        let texts = rows.map { SecretWalk.masked($0["data"]?.stringValue ?? "") }
        let fields = texts.map { text in (try? JSON.parse(text))?.objectValue.map { leaves($0, under: "") } ?? [] }
        var labels = texts
        let objects = rows.indices.filter { !fields[$0].isEmpty }
        let byPath = Dictionary(grouping: fields.joined(), by: \.path).mapValues { $0.map(\.value) }
        // To lack a field counts as one more value.
        let variety = byPath.mapValues { Set($0).count + ($0.count < objects.count ? 1 : 0) }
        let shared = byPath.mapValues { values -> Int in
            let (least, most) = (values.min() ?? "", values.max() ?? "")
            return least == most ? 0 : zip(least, most).prefix { $0 == $1 }.count
        }
        for job in objects {
            let differing = fields[job].filter { variety[$0.path] != 1 }.sorted {
                variety[$0.path, default: 0] > variety[$1.path, default: 0]
            }
            labels[job] = (differing.isEmpty ? fields[job] : differing).map { field in
                let skipped = shared[field.path, default: 0] - 6
                let name = field.path.split(separator: ".").last ?? ""
                return "\(name): " + (skipped > 6 ? "…" + field.value.dropFirst(skipped) : field.value)
            }.joined(separator: ", ")
        }
        return zip(rows, labels).map { row, label in
            var row = row.objectValue ?? [:]
            row.append("label", .string(label.count > longest ? label.prefix(longest - 1) + "…" : label))
            return .object(row)
        }
    }

    private static func leaves(_ object: JSONObject, under path: String) -> [Field] {
        if CallStack.isLow { return CallStack.extended { leaves(object, under: path) } }
        return object.members.flatMap { key, value in
            value.objectValue.map { leaves($0, under: "\(path)\(key).") } ?? [
                (path + key, value.stringValue ?? value.text)
            ]
        }
    }
}
