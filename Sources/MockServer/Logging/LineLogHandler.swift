import CivilTime
import ContractReport
public import Logging
import WireJSON

/// Writes each log event to standard error as one line of text or JSON.
public struct LineLogHandler: LogHandler {
    /// The values of `--log-format`.
    public enum Format: String, Sendable, CaseIterable {
        case text, json
    }

    public var metadata: Logger.Metadata = [:]
    public var logLevel: Logger.Level
    private let format: Format
    private let clock = WallClock()

    public init(level: Logger.Level, format: Format) {
        logLevel = level
        self.format = format
    }

    public subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    public func log(event: LogEvent) {
        var pairs = metadata.merging(event.metadata ?? [:]) { $1 }
        if let error = event.error { pairs["error"] = "\(error)" }
        let dropped = LogOutput.droppedLines
        if dropped > 0 { pairs["droppedLines"] = "\(dropped)" }
        let extra = pairs.sorted { $0.key < $1.key }
        let time = clock.now.rfc3339()
        let line: String
        switch format {
        case .text:
            let pairs = extra.map { " \($0.key)=\(PlainText.oneLine("\($0.value)"))" }.joined()
            line = "\(time) \(event.level) \(PlainText.oneLine("\(event.message)"))\(pairs)"
        case .json:
            var object: JSONObject = ["time": .string(time), "level": .string("\(event.level)")]
            object["message"] = .string("\(event.message)")
            for (key, value) in extra { object[key] = .string("\(value)") }
            line = String(decoding: JSON.object(object).serialized(escapingHTML: false), as: UTF8.self)
        }
        LogOutput.write(Array("\(PlainText.printable(line))\n".utf8), reporting: dropped)
    }
}
