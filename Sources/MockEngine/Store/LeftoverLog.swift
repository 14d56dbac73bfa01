#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The write-ahead log that a killed server has left. SQLite applies it to whichever file has the database's name, and
/// so would corrupt a file that was copied there.
///
/// After each checkpoint the header's `application_id` gets a new number, and the log has the header with both the old
/// and the new one. A log therefore belongs to a file only if it has that file's number.
struct LeftoverLog {
    /// Offsets and sizes in SQLite's file formats.
    private enum Layout {
        static let versions = 16
        static let applicationID = 68
        static let logHeader = 32
        static let logPageSize = 8
        static let logSalt = 16
        static let frameHeader = 24
        static let frameSalt = 8
    }

    /// The path of the SQLite file.
    let file: String

    /// Call this before the file is opened. It sets another file's log aside, and takes this file's own back.
    func settle(warn: (String) -> Void) throws {
        let log = "\(file)-wal"
        let aside = SetAsideFiles(path: log)
        let own = Self.reading(file, Self.number)
        // All files of releases before 0.14.0 have the number 0, so their logs can be told apart only from later files.
        if let numbers = Self.numbers(inLog: log), own.map({ numbers.isEmpty || numbers.contains($0) }) != true {
            let remedy =
                numbers.contains { $0 != 0 }
                ? "it is taken back when that database returns"
                : "if that database returns, give the log its old name again before the next start"
            warn(
                "\(log) has a server's last writes to another file than \(file), so it is set aside as \(try aside.add()); \(remedy)"
            )
        }
        if let own, own != 0, Self.numbers(inLog: log) == nil,
            let found = try aside.all().first(where: { Self.numbers(inLog: $0)?.contains(own) == true })
        {
            try aside.takeBack(found)
            warn("\(found) belongs to this database, and is taken back as \(log)")
        }
    }

    /// A file's number. A copy by `VACUUM INTO` has the same one and other pages, but is not in write-ahead mode.
    static func number(ofFile word: (Int) -> UInt32?) -> UInt32? {
        word(Layout.versions).map { $0 & 0xffff } == 0x0202 ? word(Layout.applicationID) : nil
    }

    /// The numbers in the log's copies of the header, or nil if the log is missing or empty.
    private static func numbers(inLog log: String) -> Set<UInt32>? {
        reading(log) { word in
            guard let pageSize = word(Layout.logPageSize), let salt = word(Layout.logSalt) else { return nil }
            var (numbers, frame) = (Set<UInt32>(), Layout.logHeader)
            // Frames with another salt were written before the last checkpoint.
            while word(frame + Layout.frameSalt) == salt {
                let page = frame + Layout.frameHeader
                if word(frame) == 1, let number = word(page + Layout.applicationID) { numbers.insert(number) }
                frame = page + Int(pageSize)
            }
            return numbers
        }
    }

    /// Gives `body` a function that reads the file's big-endian word at an offset.
    private static func reading<Value>(_ path: String, _ body: ((Int) -> UInt32?) -> Value?) -> Value? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        return body { offset in
            var word: UInt32 = 0
            return pread(descriptor, &word, 4, off_t(offset)) == 4 ? UInt32(bigEndian: word) : nil
        }
    }
}
