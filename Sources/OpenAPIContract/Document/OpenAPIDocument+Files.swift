import HTTPSyntax
package import WireJSON

extension OpenAPIDocument {
    /// Reads a document with the files that its references lead to. A reference to a URL stays among the findings.
    ///
    /// - Parameter read: Returns the file at a path, which is absolute or relative to the document's folder.
    package init(_ json: JSON, readingFiles read: (String) throws -> JSON) throws(DocumentError) {
        var files: [String: JSON] = [:]
        while true {
            // Only reading the document tells a reference from an example that has a field `$ref`.
            let document = try OpenAPIDocument(json, resources: files)
            let known = files.count
            var problems: [DocumentError.Problem] = []
            for finding in document.findings {
                guard let uri = finding.missingURI, files[uri] == nil else { continue }
                let reference = URIReference(uri)
                guard reference.scheme == nil, reference.authority == nil else { continue }
                do { files[uri] = try read(reference.path.percentDecoded()) } catch {
                    problems.append(.init(pointer: finding.pointer, message: "\(error)"))
                }
            }
            // A file that was just read may have an `$id` for what is still missing.
            if files.count > known { continue }
            guard problems.isEmpty else { throw DocumentError(problems: problems) }
            self = document
            return
        }
    }
}
