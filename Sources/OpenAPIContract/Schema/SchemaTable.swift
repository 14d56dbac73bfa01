import Synchronization

/// The schemas of a document. Any that are not compiled yet are compiled on first use.
///
/// The compiler is not thread-safe. It is used without the lock only during the document's initialiser, before another
/// thread can see it. Every later access holds the lock, which makes this class safe to share.
final class SchemaTable: @unchecked Sendable {
    private let compiler: SchemaCompiler
    private let lock = Mutex(())

    init(_ compiler: SchemaCompiler) { self.compiler = compiler }

    /// Compiles the schema at `index` and all that it refers to, if necessary, and returns the whole table.
    func nodes(from index: Int) -> [SchemaNode] { lock.withLock { _ in compiler.nodes(from: index) } }
}
