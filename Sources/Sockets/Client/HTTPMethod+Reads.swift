package import NIOHTTP1

extension HTTPMethod {
    /// Whether a request only reads, so that it may use an idle connection and be sent again if that one closes.
    ///
    /// A request can meet an idle connection just as the server closes it, and the client cannot know whether it was
    /// processed. RFC 9110 allows repeating PUT and DELETE too, but Scheduler0 has PUTs that add, and its second
    /// response to a DELETE is an error. Every write therefore gets a new connection.
    package var isRead: Bool { self == .GET || self == .HEAD || self == .OPTIONS }
}
