// swift-tools-version: 6.2
import PackageDescription

let package = Package(
    name: "Invoices",
    platforms: [.macOS(.v15)],
    dependencies: [.package(name: "scheduler0-mock", path: "../..")],
    targets: [
        .target(name: "Invoices", dependencies: [.product(name: "Scheduler0Client", package: "scheduler0-mock")]),
        .testTarget(
            name: "InvoicesTests",
            dependencies: ["Invoices", .product(name: "Scheduler0Testing", package: "scheduler0-mock")]),
    ]
)
