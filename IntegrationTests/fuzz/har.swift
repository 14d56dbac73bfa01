import ContractReport
import FoundationEssentials
import OpenAPIContract

private let document = Result { try OpenAPIDocument(parsing: Array(Data(contentsOf: URL(filePath: "openapi.json")))) }

/// Any file gives a report or an error, never a crash.
func check(_ bytes: [UInt8]) throws {
    let checker = HARCheck(document: try document.get())
    _ = try? checker.report(of: bytes, fileName: "fuzz.har")
}
