/// The causes, kinds of cause or variant IDs that the user accepts or skips.
package struct Causes: Sendable {
    private let names: [String]

    package init(_ names: [String] = []) { self.names = names }

    func contains(cause: String, variant id: String) -> Bool {
        names.contains { $0 == id || "\(cause):".hasPrefix("\($0):") }
    }

    func contains(_ variant: Variant) -> Bool { contains(cause: variant.cause, variant: variant.id) }
}
