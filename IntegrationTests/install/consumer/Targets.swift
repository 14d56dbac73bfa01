// run.sh appends this to the manifest of docs/reference/swift.md.
package.targets += [
    .executableTarget(
        name: "Consumer",
        dependencies: [
            .product(name: "MockServer", package: "scheduler0-mock"),
            .product(name: "Scheduler0Client", package: "scheduler0-mock"),
        ]),
    // run.sh fills this target with the page's samples that name no file.
    .testTarget(
        name: "ManualTests",
        dependencies: [
            .product(name: "MockServer", package: "scheduler0-mock"),
            .product(name: "Scheduler0Testing", package: "scheduler0-mock"),
        ]),
]
