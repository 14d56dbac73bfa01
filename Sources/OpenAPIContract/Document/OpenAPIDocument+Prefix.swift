extension OpenAPIDocument {
    /// Finds the prefix that `path` uses instead of `documented`, which all the document's paths begin with. For
    /// example, if the document has `/scheduler/jobs`, the result for `/cron/jobs` is `/cron`.
    ///
    /// - Returns: The shortest such prefix, or nil if no operation matches the method and the rest of the path.
    package func prefix(replacing documented: String, in path: String, method: String) -> String? {
        // No real prefix has more segments than this.
        for slash in path.indices.lazy.filter({ path[$0] == "/" }).prefix(8) {
            switch match(method: method, path: documented + path[slash...]) {
            case .operation: return String(path[..<slash])
            // This may be a browser's CORS preflight.
            case .methodNotAllowed where method == "OPTIONS": return String(path[..<slash])
            case .methodNotAllowed, .unknownPath: continue
            }
        }
        return nil
    }
}
