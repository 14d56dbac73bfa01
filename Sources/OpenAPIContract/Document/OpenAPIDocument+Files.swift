package import WireJSON

extension OpenAPIDocument {
    /// Reads a document and the files that it refers to. A reference to a URL is not followed, and becomes a finding.
    package init(_ json: JSON, reading files: ReferencedFiles) throws(DocumentError) {
        while true {
            let known = files.contents.count
            let document = Result { () throws(DocumentError) in
                try OpenAPIDocument(json, resources: files.contents, files: files, compilesAll: true)
            }
            // A file that was read late may have an `$id` or an anchor that an earlier reference needed.
            if files.contents.count > known { continue }
            self = try document.get()
            return
        }
    }
}
