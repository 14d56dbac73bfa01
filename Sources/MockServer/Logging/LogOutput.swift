import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Standard error for the log. If nobody reads it, lines are dropped and counted, so that the server keeps running.
///
/// It polls before each write, because `O_NONBLOCK` would also affect other processes that share the pipe.
enum LogOutput {
    private struct State {
        /// The part of a line that did not fit. It is written before any other line.
        var pending: ArraySlice<UInt8> = []
        var dropped = 0
    }

    private static let state = Mutex(State())

    /// The number of dropped lines that no later line has reported yet.
    static var droppedLines: Int { state.withLock { $0.dropped } }

    static func write(_ line: [UInt8], reporting dropped: Int) {
        state.withLock { state in
            flush(&state.pending, timeoutMilliseconds: 0)
            if state.pending.isEmpty {
                state.dropped = max(0, state.dropped - dropped)
                state.pending = line[...]
                flush(&state.pending, timeoutMilliseconds: 250)
            } else {
                state.dropped += 1
            }
        }
    }

    private static func flush(_ bytes: inout ArraySlice<UInt8>, timeoutMilliseconds: Int32) {
        var output = pollfd(fd: STDERR_FILENO, events: Int16(POLLOUT), revents: 0)
        while !bytes.isEmpty, poll(&output, 1, timeoutMilliseconds) > 0 {
            let count = bytes.withUnsafeBytes { writeOnce($0) }
            guard count > 0 else { return }
            bytes = bytes.dropFirst(count)
        }
    }

    /// A writable pipe takes `PIPE_BUF` bytes without blocking.
    private static func writeOnce(_ bytes: UnsafeRawBufferPointer) -> Int {
        #if canImport(Glibc)
            Glibc.write(STDERR_FILENO, bytes.baseAddress, min(bytes.count, 4096))
        #else
            Darwin.write(STDERR_FILENO, bytes.baseAddress, min(bytes.count, 512))
        #endif
    }
}
