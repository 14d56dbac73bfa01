import HTTPSyntax
package import WireJSON

/// The files that a document's references lead to. Each is read once, however its path is spelled.
package final class ReferencedFiles {
    private let identify: (String) throws -> String
    private let read: (String) throws -> JSON
    private var uriByIdentity: [String: String] = [:]
    /// The parsed files, each under the first URI that referred to it.
    private(set) var contents: [String: JSON] = [:]
    /// Why a file could not be read, by URI.
    private(set) var failures: [String: String] = [:]

    /// Both functions take a path that is absolute or relative to the document's folder.
    ///
    /// - Parameter identify: Returns the same string for every path of one file.
    package init(identify: @escaping (String) throws -> String, read: @escaping (String) throws -> JSON) {
        (self.identify, self.read) = (identify, read)
    }

    /// The file at a URI, with the URI under which it is known. Nil for a URL, and for a file that cannot be read.
    func file(at uri: String) -> (uri: String, json: JSON)? {
        let reference = URIReference(uri)
        guard reference.scheme == nil, reference.authority == nil, failures[uri] == nil else { return nil }
        // Collapse repeated slashes, which would otherwise accumulate along a chain of references.
        let path =
            (reference.path.hasPrefix("/") ? "/" : "") + reference.path.split(separator: "/").joined(separator: "/")
        do {
            let identity = try identify(path.percentDecoded())
            let known = uriByIdentity[identity] ?? path
            let json = try contents[known] ?? read(path.percentDecoded())
            (uriByIdentity[identity], contents[known]) = (known, json)
            return (known, json)
        } catch {
            failures[uri] = "\(error)"
            return nil
        }
    }
}
