import Foundation
import Testing

/// The style of the source, kept by a test.
@Suite struct TidyTests {
    static let root = URL(fileURLWithPath: #filePath)
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()

    struct Source {
        let path: String
        let lines: [Substring]
    }

    private static let all = Result { try read("Sources") + read("Tests") }

    static func sources(under folder: String) throws -> [Source] {
        try all.get().filter { $0.path.hasPrefix(folder + "/") }
    }

    private static func read(_ folder: String) throws -> [Source] {
        let base = root.appendingPathComponent(folder)
        let files = FileManager.default.enumerator(at: base, includingPropertiesForKeys: nil)
        return try (files?.compactMap { $0 as? URL } ?? []).filter { $0.pathExtension == "swift" }.map { url in
            let text = try String(contentsOf: url, encoding: .utf8)
            let path = String(url.path.dropFirst(root.path.count + 1))
            return Source(path: path, lines: text.split(separator: "\n", omittingEmptySubsequences: false))
        }
    }

    @Test func filesAreShort() throws {
        // Lists of words and of messages are long by nature.
        let tables = [
            "Quirk+Facts", "ZoneNames", "Lexicon", "MessageTests", "UnicodeCategories",
        ]
        for source in try Self.sources(under: "Sources") where !tables.contains(where: source.path.contains) {
            #expect(source.lines.count <= 320, "\(source.path) has \(source.lines.count) lines: split it by subject")
        }
    }

    /// One clock, one source of chance: each of these stands in one file, given here with what to use elsewhere.
    @Test(arguments: [
        (call: "Date()", home: "MockServer/WallClock.swift", instead: "the world's clock, or WallClock at the edge"),
        (call: "UUID()", home: "", instead: "Identifiers"),
        (call: ".random(", home: "", instead: "Identifiers, or a generator with a seed"),
        (call: "try!", home: "", instead: "a thrown error"),
        (call: "try? engine.", home: "", instead: "a thrown error, or readForHint"),
        (call: "fatalError(", home: "", instead: "a thrown error"),
        (call: "TODO", home: "", instead: "an issue"),
        (call: "@unchecked Sendable", home: "Schema/SchemaTable.swift", instead: "a value, an actor, or a Mutex"),
    ])
    func aRestrictedCallAppearsOnlyInItsOwnFile(_ rule: (call: String, home: String, instead: String)) throws {
        for source in try Self.sources(under: "Sources") where rule.home.isEmpty || !source.path.hasSuffix(rule.home) {
            for (index, line) in source.lines.enumerated() where calls(rule.call, line) {
                let isComment = line.drop { $0 == " " }.hasPrefix("//")
                #expect(isComment, "\(source.path):\(index + 1) uses \(rule.call): use \(rule.instead)")
            }
        }
    }

    /// Whether `call` stands in `line` as a word of its own, not as the end of another.
    private func calls(_ call: String, _ line: Substring) -> Bool {
        line.ranges(of: call).contains { range in
            guard range.lowerBound > line.startIndex, call.first?.isLetter == true else { return true }
            let before = line[line.index(before: range.lowerBound)]
            return !before.isLetter && !before.isNumber
        }
    }

    /// A profile is only a set of quirks, so a rule asks for a quirk by name.
    @Test func rulesAskForAQuirkNotForTheProfile() throws {
        let homes = ["Options/WorldOptions.swift", "Quirks/Differences.swift", "World/World+Quirks.swift"]
        for source in try Self.sources(under: "Sources/MockCore") where !homes.contains(where: source.path.hasSuffix) {
            for (index, line) in source.lines.enumerated() where line.contains(/\w\.profile\b/) {
                Issue.record("\(source.path):\(index + 1) asks for the profile: ask for a quirk")
            }
        }
    }

    /// The layers of MockCore, each of which may use those before it and none after.
    @Test func dependenciesBetweenTheCoresFoldersPointOneWay() throws {
        let order = [
            ["HTTP", "Input", "Options", "Quirks"], ["State"], ["API"], ["FlaskAPScheduler"], ["Scheduler0"], ["World"],
            ["Control"],
        ]
        let sources = try order.map { try $0.flatMap { try Self.sources(under: "Sources/MockCore/\($0)") } }
        let all = try Self.sources(under: "Sources/MockCore")
        #expect(sources.joined().count == all.count, "a folder of MockCore belongs to no layer")
        let declared = sources.map { Set($0.flatMap(\.lines).compactMap(Self.declaredType)) }
        for (index, folder) in order.enumerated() {
            let above = declared[(index + 1)...].reduce(into: Set()) { $0.formUnion($1) }.subtracting(declared[index])
            for source in sources[index] {
                for (number, line) in source.lines.enumerated() where !line.drop(while: { $0 == " " }).hasPrefix("//") {
                    let code = line.split(separator: "\"", omittingEmptySubsequences: false).enumerated()
                        .filter { $0.offset.isMultiple(of: 2) }.map(\.element).joined(separator: " ")
                    let wrong = Self.words(Substring(code)).filter(above.contains)
                    #expect(wrong.isEmpty, "\(source.path):\(number + 1): \(folder) may not know \(wrong)")
                }
            }
        }
    }

    /// Features are observers and rows of the control table; they do not reach into the actor or compare IDs.
    @Test func theServerKeepsFeaturesOutOfTheRequestPath() throws {
        let banned = ["extension WorldActor", "operation.id ==", "operation.id !=", "switch call.operation.id"]
        for source in try Self.sources(under: "Sources/MockServer") + Self.sources(under: "Sources/MockCore/Control") {
            for (index, line) in source.lines.enumerated() {
                #expect(!banned.contains(where: line.contains), "\(source.path):\(index + 1): \(line)")
            }
        }
    }

    /// The compiler cannot see into SQL, so this test keeps each table with its owner.
    @Test(arguments: [
        (folder: "MockCore", tables: ["schedules", "timers", "world"]),
        (folder: "MockEngine", tables: ["jobs", "accounts", "executors", "flask_"]),
    ])
    func tablesAreQueriedOnlyByTheirOwner(_ rule: (folder: String, tables: [String])) throws {
        let uses = ["FROM", "JOIN", "INTO", "UPDATE"].flatMap { verb in rule.tables.map { "\(verb) \($0)" } }
        // Migrations rewrite the tables of every owner.
        for source in try Self.sources(under: "Sources/\(rule.folder)") where !source.path.contains("Upgrade") {
            for line in source.lines where uses.contains(where: line.contains) {
                Issue.record("\(source.path) queries a table it does not own: \(line)")
            }
        }
    }

    @Test(arguments: ["MockCore", "MockEngine"])
    func wideRowsAreReadByName(_ folder: String) throws {
        for source in try Self.sources(under: "Sources/\(folder)") {
            for line in source.lines where line.contains("row[3]") || line.contains("$0[3]") {
                Issue.record("\(source.path) reads a fourth column by position; declare a SelectedColumn: \(line)")
            }
        }
    }

    /// The type a line declares at the top of a file.
    private static func declaredType(_ line: Substring) -> String? {
        guard line.first?.isLetter == true else { return nil }
        let words = words(line)
        let kind = words.firstIndex { ["struct", "class", "enum", "protocol", "actor"].contains($0) }
        return kind.flatMap { words.dropFirst($0 + 1).first }
    }

    private static func words(_ line: Substring) -> [String] {
        line.utf8.split { byte in
            byte | 0x20 &- UInt8(ascii: "a") > 25 && byte &- UInt8(ascii: "0") > 9 && byte != UInt8(ascii: "_")
        }.map { String(Substring($0)) }
    }

    /// The pure modules stay pure.
    @Test func theCoreKnowsNoSocketsAndNoConcurrency() throws {
        let folders = [
            "MockCore", "MockEngine", "APSchedulerTriggers", "Cron", "CivilTime", "ScheduleLanguage",
            "Scheduler0MockSuggestions",
            "SweepPlanner", "HTTPSyntax", "OpenAPIContract", "Scheduler0MockSecrets", "WireJSON",
        ]
        for source in try folders.flatMap({ try Self.sources(under: "Sources/\($0)") }) {
            for (index, line) in source.lines.enumerated() {
                let bad = ["import NIO", " async ", "await "]
                let isComment = line.drop { $0 == " " }.hasPrefix("//")
                let isType = line.contains(" typealias ")
                #expect(
                    isComment || isType || !bad.contains(where: line.contains), "\(source.path):\(index + 1): \(line)")
            }
        }
    }

    @Test func everySourceFileEndsWithANewline() throws {
        for source in try Self.sources(under: "Sources") + Self.sources(under: "Tests") {
            #expect(source.lines.last?.isEmpty == true, "\(source.path) has no newline at its end")
        }
    }
}
