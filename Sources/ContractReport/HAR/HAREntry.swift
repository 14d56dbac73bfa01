/// One entry of recorded traffic.
struct HAREntry {
    /// `/log/entries/3`
    var pointer: String
    var exchange: RecordedExchange
    /// Why it is no call of the API that could be checked.
    var skipReason: String?
    /// The recorder's words for a transfer that did not finish: `net::ERR_ABORTED`.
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
