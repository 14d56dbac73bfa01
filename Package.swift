// swift-tools-version: 6.2
import PackageDescription

/// Set by `.ci/run`. A warning from a newer compiler must not fail the build of someone who installs this package.
let warningsAreErrors = Context.environment["S0MOCK_WARNINGS_AS_ERRORS"] != nil

/// The build that the Makefile asks for: `debug`, `debugger` or `release`. This is nil under plain SwiftPM.
let build = Context.environment["S0MOCK_BUILD"]

/// Every target is built alike: Swift 6 mode and explicit imports.
let strict: [SwiftSetting] =
    [
        .swiftLanguageMode(.v6),
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("InternalImportsByDefault"),
        .enableUpcomingFeature("MemberImportVisibility"),
    ] + (warningsAreErrors ? [.treatAllWarnings(as: .error)] : [])

func module(_ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .target(name: name, dependencies: dependencies, exclude: exclude, swiftSettings: strict)
}

func testSupport(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .target(name: name, dependencies: dependencies, path: "Tests/\(name)", swiftSettings: strict)
}

/// Every test target may use the traits and the seeded generator.
func tests(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    .testTarget(name: name, dependencies: dependencies + ["SeededTesting", "TestTraits"], swiftSettings: strict)
}

let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let argumentParser = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let x509 = Target.Dependency.product(name: "X509", package: "swift-certificates")
let asn1 = Target.Dependency.product(name: "SwiftASN1", package: "swift-asn1")
let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")

/// The Makefile links the program statically, which is untested with swift-crypto 5.
let cryptoLimit: Version = build == nil ? "6.0.0" : "5.0.0"

// Homebrew installs outside the compiler's search paths.
#if os(macOS)
    let yamlConfig: String? = "yaml-0.1"
#else
    let yamlConfig: String? = nil
#endif

let package = Package(
    name: "scheduler0-mock",
    platforms: [.macOS(.v15)],
    products: [
        .executable(name: "scheduler0-mock", targets: ["scheduler0-mock"]),
        .library(name: "MockServer", targets: ["MockServer", "CivilTime", "Sockets", "WireJSON"]),
        .library(name: "OpenAPIContract", targets: ["OpenAPIContract"]),
        .library(name: "Cron", targets: ["Cron"]),
        .library(name: "ScheduleLanguage", targets: ["ScheduleLanguage"]),
        .library(name: "Scheduler0Client", targets: ["Scheduler0Client", "Scheduler0API", "CivilTime", "WireJSON"]),
        .library(name: "Scheduler0Testing", targets: ["Scheduler0Testing"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-asn1", from: "1.7.4"),
        .package(url: "https://github.com/apple/swift-certificates", from: "1.21.1"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.1.0"),
        .package(url: "https://github.com/apple/swift-crypto", "3.12.3"..<cryptoLimit),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-ssl", from: "2.37.6"),
    ],
    targets: [
        .systemLibrary(name: "CScheduler0Stack"),
        module("WireJSON", ["CScheduler0Stack"]),
        module("HTTPSyntax"),
        .target(name: "CScheduler0Zones"),
        module("CivilTime", ["CScheduler0Zones"]),
        .target(name: "CScheduler0Document"),
        .systemLibrary(name: "CScheduler0SQLite", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "CScheduler0Library"),
        .systemLibrary(name: "CScheduler0Zlib", providers: [.apt(["zlib1g-dev"])]),
        .systemLibrary(
            name: "CScheduler0YAML", pkgConfig: yamlConfig, providers: [.apt(["libyaml-dev"]), .brew(["libyaml"])]),
        module("Scheduler0MockUserInput", ["CivilTime", "CScheduler0YAML", "HTTPSyntax", "WireJSON"]),
        module("Scheduler0MockSecrets"),
        module("OpenAPIContract", ["HTTPSyntax", "WireJSON"]),
        module(
            "ContractReport",
            [
                "CivilTime", "HTTPSyntax", "OpenAPIContract", "Scheduler0MockSecrets", "Scheduler0MockUserInput",
                "WireJSON",
            ]),
        module(
            "ContractProxy",
            [
                "BodyCoding", "CivilTime", "ContractReport", "HTTPSyntax", "OpenAPIContract", "Sockets", "WireJSON",
                logging, nioCore, nioHTTP1,
            ]),
        module("BodyCoding", ["CScheduler0Zlib", nioHTTP1]),
        module("Sockets", ["HTTPSyntax", nioCore, nioHTTP1, nioPosix, nioSSL]),
        module("Cron", ["CivilTime"]),
        module("SweepPlanner", ["CivilTime", "Scheduler0MockSecrets"]),
        module("APSchedulerTriggers", ["CivilTime"]),
        module("ScheduleLanguage", ["CivilTime", "Cron", "WireJSON"]),
        module("Scheduler0MockSuggestions", ["CivilTime", "WireJSON"]),
        module("Scheduler0API", ["CivilTime", "WireJSON"]),
        module(
            "Scheduler0Client",
            ["CivilTime", "HTTPSyntax", "Scheduler0API", "Sockets", "WireJSON", nioCore, nioHTTP1]),
        module("MockEngine", ["CivilTime", "CScheduler0SQLite", "HTTPSyntax", "WireJSON"]),
        module(
            "MockCore",
            [
                "APSchedulerTriggers", "CivilTime", "Cron", "CScheduler0Document", "CScheduler0Library", "HTTPSyntax",
                "MockEngine", "OpenAPIContract", "ScheduleLanguage", "Scheduler0API", "Scheduler0MockSecrets",
                "Scheduler0MockSuggestions", "Scheduler0MockUserInput", "WireJSON",
            ],
            exclude: ["Control/control.json", "FlaskAPScheduler/flask-apscheduler.json"]),
        module(
            "MockServer",
            [
                "BodyCoding", "CivilTime", "ContractReport", "CScheduler0Document", "CScheduler0Library", "HTTPSyntax",
                "MockCore", "OpenAPIContract", "Scheduler0MockSecrets", "Sockets", "SweepPlanner",
                "Scheduler0MockUserInput", "WireJSON", crypto, heap, logging,
                nioCore, nioHTTP1, nioPosix,
            ],
            exclude: ["Page"]),
        module(
            "Scheduler0Testing",
            [
                "CivilTime", "ContractReport", "MockCore", "MockServer", "OpenAPIContract", "Scheduler0API",
                "Scheduler0Client", "Sockets", "Scheduler0MockUserInput", "WireJSON",
            ]),
        module(
            "ContractSuite",
            [
                "BodyCoding", "CivilTime", "ContractReport", "HTTPSyntax", "OpenAPIContract", "Scheduler0API",
                "Scheduler0Client", "WireJSON",
            ]),
        .executableTarget(
            name: "scheduler0-mock",
            dependencies: [
                "CivilTime", "ContractProxy", "ContractReport", "ContractSuite", "Cron", "CScheduler0Library",
                "HTTPSyntax", "MockCore", "MockServer", "OpenAPIContract", "Scheduler0Client", "Scheduler0MockSecrets",
                "Scheduler0API", "Sockets",
                "SweepPlanner", "Scheduler0MockUserInput", "WireJSON", argumentParser, asn1, crypto, logging, x509,
            ],
            swiftSettings: strict),

        testSupport("SeededTesting"),
        testSupport("SocketTesting", ["WireJSON", nioCore, nioPosix, nioSSL]),
        testSupport("TestTraits"),
        tests("TidyTests", []),
        tests("WireJSONTests", ["WireJSON"]),
        tests("UserInputTests", ["CivilTime", "Scheduler0MockUserInput", "WireJSON"]),
        tests("CivilTimeTests", ["CivilTime"]),
        tests(
            "CommandTests",
            [
                "CivilTime", "MockServer", "scheduler0-mock", "Sockets", "SocketTesting", argumentParser, nioCore,
                nioPosix,
            ]),
        tests(
            "ContractProxyTests",
            [
                "CivilTime", "ContractProxy", "ContractReport", "MockCore", "MockServer", "OpenAPIContract", "Sockets",
                "SocketTesting", "WireJSON", logging,
            ]),
        tests("ContractReportTests", ["CivilTime", "ContractReport", "OpenAPIContract", "WireJSON"]),
        tests("APSchedulerTriggersTests", ["APSchedulerTriggers", "CivilTime"]),
        tests("SweepPlannerTests", ["CivilTime", "SweepPlanner"]),
        tests("CronTests", ["CivilTime", "Cron"]),
        tests("SocketsTests", ["HTTPSyntax", "Sockets", "SocketTesting", nioCore, nioPosix]),
        tests(
            "MockCoreTests",
            [
                "CivilTime", "CScheduler0SQLite", "MockCore", "MockEngine", "MockServer", "OpenAPIContract",
                "WireJSON",
            ]),
        tests(
            "MockServerTests",
            [
                "CivilTime", "ContractReport", "HTTPSyntax", "MockCore", "MockServer", "OpenAPIContract", "Sockets",
                "SocketTesting", "WireJSON", logging, nioCore, nioPosix,
            ]),
        tests(
            "Scheduler0ClientTests",
            [
                "CivilTime", "MockCore", "MockServer", "OpenAPIContract", "Scheduler0API", "Scheduler0Client",
                "Sockets", "SocketTesting", "WireJSON", logging,
            ]),
        tests(
            "ContractSuiteTests",
            [
                "CivilTime", "ContractReport", "ContractSuite", "HTTPSyntax", "MockCore", "MockServer",
                "OpenAPIContract",
                "Scheduler0API", "Scheduler0Client", "Sockets", "SocketTesting", "WireJSON", logging,
            ]),
        tests(
            "SampleTests",
            ["CivilTime", "MockServer", "Scheduler0API", "Scheduler0Client", "Scheduler0Testing", "WireJSON"]),
        tests("ScheduleLanguageTests", ["CivilTime", "ScheduleLanguage", "WireJSON"]),
        tests("PromptTests", ["CivilTime", "Cron", "ScheduleLanguage"]),
        tests("SuggestionsTests", ["CivilTime", "Scheduler0MockSuggestions", "WireJSON"]),
        tests("OpenAPIContractTests", ["OpenAPIContract", "WireJSON"]),
    ]
)

// Under plain SwiftPM the package has one executable, so that a bare `swift run` starts the server.
if build != nil {
    package.targets += [
        .executableTarget(
            name: "bare-server", dependencies: ["MockCore", "MockServer", logging, nioCore, nioHTTP1, nioPosix],
            path: "Benchmarks/BareServer", swiftSettings: strict),
        .executableTarget(
            name: "swift-receiver", dependencies: ["CivilTime", "Scheduler0Testing", "WireJSON"],
            path: "Benchmarks/Receivers/Swift", swiftSettings: strict),
        .executableTarget(
            name: "trigger-runs", dependencies: ["APSchedulerTriggers", "CivilTime", "WireJSON"],
            path: "IntegrationTests/flask/TriggerRuns", swiftSettings: strict),
    ]
}

@MainActor func compile(_ modules: [String], with level: String) {
    for target in package.targets where modules.contains(target.name) {
        target.swiftSettings = strict + [.unsafeFlags([level])]
    }
}

if build == "debug" {
    // Every start of the program and every request spend much of their time in these small modules.
    compile(
        ["CivilTime", "HTTPSyntax", "OpenAPIContract", "Scheduler0MockSecrets", "Scheduler0MockUserInput", "WireJSON"],
        with: "-O")
}

if build == "release" {
    // These mostly wait for the network, and the optimiser would take three times as long as the rest of the compiler.
    compile(["ContractSuite", "scheduler0-mock"], with: "-Onone")
    // These tests are slow on unoptimised code. They use no `@testable`, so they can link the program's own objects.
    let optimisedTests = ["ContractSuiteTests", "PromptTests"]
    package.targets.removeAll { $0.isTest && !optimisedTests.contains($0.name) }
    #if os(Linux)
        // A test program cannot be static, so this cannot be a flag of the whole build.
        let flags = ["-static-executable", "-l_FoundationCollections", "-l_FoundationCShims"]
        // Swift Testing has no static library.
        for target in package.targets where target.type == .executable && target.name != "swift-receiver" {
            target.linkerSettings = [.unsafeFlags(flags)]
        }
    #endif
}
