/// One entry of recorded traffic.
struct HAREntry {
    /// The entry's JSON pointer, such as `/log/entries/3`.
    var pointer: String
    var exchange: RecordedExchange
    /// The reason why the entry cannot be checked, or nil if it can.
    var skipReason: String?
    /// The recording tool's error for a transfer that did not finish, such as `net::ERR_ABORTED`.
    var failure: String?
    /// The mock wrote the file, so its secrets are masked.
    var isFromMock = false

    /// Whether the recorder says that the server closed the connection, in the words of Chrome, Firefox or mitmproxy.
    var isClosedByServer: Bool {
        let marks = [
            "ERR_EMPTY_RESPONSE", "ERR_CONNECTION_CLOSED", "ERR_CONNECTION_RESET", "NET_RESET", "server closed",
        ]
        return marks.contains { failure?.contains($0) == true }
    }
}
