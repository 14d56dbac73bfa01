#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The number of files and sockets this process may have open.
package enum DescriptorLimit {
    private static let wanted: rlim_t = 16_384
    /// The number of descriptors that clients cannot use, so that data files and webhooks have enough.
    private static let reserve = 512

    #if canImport(Glibc)
        private static let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    #else
        private static let resource = RLIMIT_NOFILE
    #endif

    /// Raises the limit to what the maximum number of connections and worlds needs, as far as the system allows.
    package static func raise() {
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0, limit.rlim_cur < wanted else { return }
        limit.rlim_cur = min(wanted, limit.rlim_max)
        // If this fails, the server still works, but holds fewer connections at a time.
        _ = setrlimit(resource, &limit)
    }

    /// How many client connections this process can hold: the limit minus the reserve, but at least half the limit.
    static var connections: Int {
        var limit = rlimit()
        guard getrlimit(resource, &limit) == 0 else { return reserve }
        let maximum = Int(min(limit.rlim_cur, wanted))
        return max(maximum / 2, maximum - reserve)
    }
}
