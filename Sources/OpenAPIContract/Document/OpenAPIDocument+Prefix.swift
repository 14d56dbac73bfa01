extension OpenAPIDocument {
    /// Finds what `path` has in place of `documented`, the prefix of all the document's paths. If the document has
    /// `/scheduler/jobs`, that is `/cron` for `/cron/jobs`.
    ///
    /// - Returns: The shortest such prefix, or nil if no operation has the method and the end of the path.
    package func prefix(replacing documented: String, in path: String, method: String) -> String? {
        // No real prefix has more segments than this.
        for slash in path.indices.lazy.filter({ path[$0] == "/" }).prefix(8) {
            switch match(method: method, path: documented + path[slash...]) {
            case .operation: return String(path[..<slash])
            // A browser asks with OPTIONS before it sends a request.
            case .methodNotAllowed where method == "OPTIONS": return String(path[..<slash])
            case .methodNotAllowed, .unknownPath: continue
            }
        }
        return nil
    }
}
