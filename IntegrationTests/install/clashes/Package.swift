// swift-tools-version: 6.2
import PackageDescription

// A package that uses only the client. SwiftPM rejects two targets with one name anywhere in the graph.
// run.sh creates the sources of these targets, and fills in the URL and the aliases of docs/reference/swift.md.
let names = ["Cron", "CSQLite", "Secrets", "Sockets", "Suggestions", "UserInput"]
let products: [Target.Dependency] = [
    // ALIASES
]

let package = Package(
    name: "Clashes",
    platforms: [.macOS(.v15)],
    dependencies: [.package(url: "<repository URL>", branch: "main")],
    targets: [.executableTarget(name: "Clashes", dependencies: products + names.map { .target(name: $0) })]
        + names.map { .target(name: $0) }
)
