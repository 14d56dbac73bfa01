package import WireJSON

extension OpenAPIDocument {
    /// Reads a document with the files that its references lead to. A reference to a URL stays among the findings.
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
