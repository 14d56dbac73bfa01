// swift-tools-version: 6.2
import PackageDescription

// IntegrationTests/install/run.sh copies this package out of the checkout and fills in the URL and the revision.
let package = Package(
    name: "Consumer",
    platforms: [.macOS(.v15)],
    dependencies: [
        .package(url: "@URL@", revision: "@REVISION@"),
        .package(url: "https://github.com/apple/swift-log", from: "1.0.0"),
    ],
    targets: [
        .target(name: "CSQLite"),
        .executableTarget(
            name: "Consumer",
            dependencies: [
                "CSQLite",
                .product(name: "Logging", package: "swift-log"),
                .product(name: "MockServer", package: "scheduler0-mock"),
                .product(name: "Scheduler0Client", package: "scheduler0-mock"),
            ]),
        // run.sh fills this target with the samples of docs/swift.md.
        .testTarget(
            name: "ManualTests",
            dependencies: [
                .product(name: "MockServer", package: "scheduler0-mock"),
                .product(name: "Scheduler0Testing", package: "scheduler0-mock"),
            ]),
    ]
)
