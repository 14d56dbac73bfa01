extension TestFailure {
    /// Finds the first failure in any test runner's output, among the lines that the passing run did not print. The
    /// excerpt is only for display. The rules use `reported`, which is the failure as the test's package saw it.
    package init(exitCode: Int32, output: String, passingOutput: String, reported: TestFailure?) {
        let usual = Set(Self.lines(passingOutput).map(Self.withoutNumbers))
        let new = Self.lines(output).filter { line in
            !usual.contains(Self.withoutNumbers(line)) && !Self.noise.contains { line.hasPrefix($0) }
        }
        let heading = new.firstIndex { line in
            line.contains("Fatal error: ") || Self.headings.contains { line.hasPrefix($0) }
        }
        let first = heading ?? new.lastIndex { $0.lowercased().contains("error") } ?? max(0, new.count - 3)
        let block = Array(new[first...].prefix(12).prefix { !$0.hasPrefix("stack:") && !$0.hasPrefix("-----") })
        let whole = block.prefix { !$0.hasPrefix("code:") }.map(Self.withoutDuration)
        let excerpt = whole.prefix(6).map { $0.count > 200 ? "\($0.prefix(200))…" : String($0) }
        let mark = whole.count > excerpt.count ? ["… (the command under Reproduce prints the rest)"] : []
        let text = (excerpt + mark).joined(separator: "\n")
        let kind = reported?.kind ?? (Self.exitCodesOfCrashes.contains(exitCode) ? .signal : .command)
        self.init(kind: kind, message: text.isEmpty ? "exit code \(exitCode)" : text)
        isCrash = reported?.isCrash
        isInvalidValue = reported?.isInvalidValue
        diagnosis = reported?.diagnosis
    }

    /// A process that is killed by SIGILL, SIGTRAP, SIGABRT or SIGSEGV exits with 128 plus the signal's number.
    private static let exitCodesOfCrashes: [Int32] = [132, 133, 134, 139]

    /// How TAP, Node, Go, Jest, pytest, Mocha and Swift Testing begin to report a failure.
    private static let headings = ["not ok", "✖", "--- FAIL", "●", "E  ", "1) ", "✘"]
    /// Lines that begin like this are stack frames or a runner's bookkeeping.
    private static let noise = ["at ", "duration_ms", "location:", "failureType:", "error: |", "FAIL\t", "Node.js v"]

    private static func lines(_ output: String) -> [String] {
        output.split(whereSeparator: \.isNewline).map { line in
            // This removes ANSI colour codes, which run from an escape character to the next `m`.
            let parts = line.split(separator: "\u{1B}", omittingEmptySubsequences: false)
            let plain = parts[0] + parts.dropFirst().flatMap { $0.drop { $0 != "m" }.dropFirst() }
            return String(plain.drop(while: \.isWhitespace))
        }.filter { !$0.isEmpty }
    }

    private static func withoutNumbers(_ line: String) -> String { line.filter { !$0.isNumber } }

    /// Removes the duration from a line such as `--- FAIL: TestReminder (0.02s)`, because it differs from run to run.
    private static func withoutDuration(_ line: String) -> Substring {
        guard line.hasSuffix("s)"), let open = line.lastIndex(of: "("),
            line[open...].dropFirst().first?.isNumber == true
        else { return line[...] }
        return line[..<open].dropLast()
    }
}
