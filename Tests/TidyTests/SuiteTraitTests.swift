import Foundation
import Testing

/// What plain `swift test` and CI rely on in the source of the tests.
@Suite struct SuiteTraitTests {
    @Test func aSuiteThatAwaitsOrMeasuresRunsAlone() throws {
        let signs = ["await ", ".timeLimit(.", "ContinuousClock", " clock()"]
        for source in try TidyTests.sources(under: "Tests") where !source.path.contains("TidyTests") {
            for declaration in source.lines.split(separator: "}") {
                guard declaration.contains(where: { $0.contains("@Test") }),
                    !declaration.contains(where: { $0.hasPrefix("@Suite(") && $0.contains(".alone") }),
                    let index = declaration.firstIndex(where: { signs.contains(where: $0.contains) })
                else { continue }
                Issue.record("\(source.path):\(index + 1) depends on time: import TestTraits, and use @Suite(.alone)")
            }
        }
    }

    @Test func theReleaseBuildRunsEveryTestThatTheDebugBuildShortens() throws {
        let manifest = try String(contentsOfFile: TidyTests.root.path + "/Package.swift", encoding: .utf8)
        let signs = ["Sample.rows(", "Sample.count(", ".needsOptimisation"]
        let kept = try #require(manifest.split(separator: "\n").first { $0.contains("let optimisedTests") })
        for source in try TidyTests.sources(under: "Tests") where !source.path.contains("TidyTests") {
            guard source.lines.contains(where: { signs.contains(where: $0.contains) }) else { continue }
            let target = source.path.split(separator: "/")[1]
            #expect(kept.contains("\"\(target)\""), "\(source.path) is shortened: add its target to optimisedTests")
        }
    }
}
