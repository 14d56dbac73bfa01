import Synchronization

/// The schemas of a document, each compiled when it is first needed if it was not before.
///
/// Schemas are handed out while the document is still being read, by the initialiser that made table and compiler, before
/// anybody else can see them. After that the compiler is used under the lock alone, which is what makes the sharing safe.
final class SchemaTable: @unchecked Sendable {
    private let compiler: SchemaCompiler
    private let lock = Mutex(())

    init(_ compiler: SchemaCompiler) { self.compiler = compiler }

    /// The nodes by index; compiled are at least that at `index` and all that it leads to.
    func nodes(from index: Int) -> [SchemaNode] { lock.withLock { _ in compiler.nodes(from: index) } }
}
