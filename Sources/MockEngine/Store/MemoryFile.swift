import CScheduler0SQLite

/// The virtual file behind an in-memory connection. Its pages can be swapped between transactions, which looks to
/// SQLite as if another process had written to the file.
///
/// SQLite's own `:memory:` is not used, because replacing its contents makes SQLite prepare all statements again.
final class MemoryFile {
    var pages = Pages()

    /// The name of the SQLite VFS for these files. It opens only main databases, so journals must stay in memory.
    static let system: String = {
        let name: StaticString = "pages"
        let system = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
        // The functions for time, sleep and randomness come from the default VFS.
        system.initialize(to: sqlite3_vfs_find(nil).pointee)
        system.pointee.zName = UnsafeRawPointer(name.utf8Start).assumingMemoryBound(to: CChar.self)
        system.pointee.szOsFile = CInt(MemoryLayout<sqlite3_owned_file>.size)
        system.pointee.xOpen = { _, _, handle, flags, granted in
            handle?.pointee.pMethods = nil
            guard flags & SQLITE_OPEN_MAIN_DB != 0 else { return SQLITE_CANTOPEN }
            handle?.pointee.pMethods = MemoryFile.methods
            sqlite3_as_owned_file(handle).pointee.owner = Unmanaged.passRetained(MemoryFile()).toOpaque()
            granted?.pointee = flags
            return SQLITE_OK
        }
        system.pointee.xFullPathname = { _, _, _, path in
            path?.update(from: "/", count: 2)
            return SQLITE_OK
        }
        system.pointee.xAccess = { _, _, _, exists in
            exists?.pointee = 0
            return SQLITE_OK
        }
        system.pointee.xDelete = { _, _, _ in SQLITE_OK }
        sqlite3_vfs_register(system, 0)
        return name.description
    }()

    /// The file of a connection that was opened with ``system``.
    static func of(connection: OpaquePointer) -> MemoryFile {
        var handle: UnsafeMutablePointer<sqlite3_file>?
        sqlite3_file_control(connection, "main", SQLITE_FCNTL_FILE_POINTER, &handle)
        return of(handle)
    }

    private static func of(_ handle: UnsafeMutablePointer<sqlite3_file>?) -> MemoryFile {
        Unmanaged.fromOpaque(sqlite3_as_owned_file(handle).pointee.owner).takeUnretainedValue()
    }

    /// Threads can share this table because it is never changed.
    private nonisolated(unsafe) static let methods: UnsafePointer<sqlite3_io_methods> = {
        var methods = sqlite3_io_methods()
        methods.iVersion = 1
        methods.xClose = { handle in
            Unmanaged.passUnretained(MemoryFile.of(handle)).release()
            return SQLITE_OK
        }
        methods.xRead = { handle, bytes, count, offset in
            let file = MemoryFile.of(handle)
            file.pages.read(into: .init(start: bytes, count: Int(count)), at: Int(offset))
            return Int(offset) + Int(count) <= file.pages.byteCount ? SQLITE_OK : sqlite3_short_read
        }
        methods.xWrite = { handle, bytes, count, offset in
            MemoryFile.of(handle).pages.write(.init(start: bytes, count: Int(count)), at: Int(offset))
            return SQLITE_OK
        }
        methods.xTruncate = { handle, count in
            MemoryFile.of(handle).pages.truncate(to: Int(count))
            return SQLITE_OK
        }
        methods.xFileSize = { handle, count in
            count?.pointee = sqlite3_int64(MemoryFile.of(handle).pages.byteCount)
            return SQLITE_OK
        }
        // Locking and syncing do nothing, because only one connection uses the file and there is no disk.
        methods.xLock = { _, _ in SQLITE_OK }
        methods.xUnlock = { _, _ in SQLITE_OK }
        methods.xSync = { _, _ in SQLITE_OK }
        methods.xCheckReservedLock = { _, isLocked in
            isLocked?.pointee = 0
            return SQLITE_OK
        }
        methods.xFileControl = { _, _, _ in SQLITE_NOTFOUND }
        methods.xSectorSize = { _ in 512 }
        methods.xDeviceCharacteristics = { _ in SQLITE_IOCAP_SAFE_APPEND | SQLITE_IOCAP_SEQUENTIAL }
        let kept = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        kept.initialize(to: methods)
        return UnsafePointer(kept)
    }()
}
