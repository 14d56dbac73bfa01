import MockCore

/// The events of a world as server-sent events, for one client.
struct EventStream: Sendable {
    let feed: EventFeed
    /// The ID of the last event that the client has, or nil for a new client.
    let since: Int64?

    /// The shortest time between two writes, so that a burst of events is sent in batches.
    private static let pause = Duration.milliseconds(100)
    /// A heartbeat is sent at this interval, because a client or a proxy may close a silent connection.
    private static let longestSilence = Duration.seconds(10)

    var response: HTTPResponse {
        HTTPResponse(
            status: 200,
            headers: [
                ("Content-Type", "text/event-stream"),
                ("Cache-Control", "no-store"),
                // Without this header, nginx would hold events back until its buffer is full.
                ("X-Accel-Buffering", "no"),
            ], encoded: .produced(length: nil, by: produce))
    }

    /// Ends when the client has gone, the world is dropped or the server stops.
    private func produce(_ write: @escaping @Sendable ([UInt8]) async throws -> Void) async throws {
        let bell = feed.bell()
        let reminder = Task {
            while true {
                try await Task.sleep(for: Self.longestSilence)
                bell.ring.yield()
            }
        }
        defer {
            reminder.cancel()
            feed.takeDown(bell: bell.id)
        }
        var last = since ?? feed.lastID
        try await write(Array(": listening\n\n".utf8) + take(after: &last))
        for await _ in bell.rings {
            let news = take(after: &last)
            try await write(news.isEmpty ? Array(": still here\n\n".utf8) : news)
            try? await Task.sleep(for: Self.pause)
        }
        // A stopping server cancels the stream, possibly during the pause.
        let rest = take(after: &last)
        if !rest.isEmpty { try await write(rest) }
    }

    private func take(after last: inout Int64) -> [UInt8] {
        guard let events = feed.events(after: last) else {
            last = feed.lastID
            return Array("id: \(last)\nevent: missed\ndata: {\"firstId\":\(feed.firstID)}\n\n".utf8)
        }
        last = events.last?.id ?? last
        return events.flatMap { event -> [UInt8] in
            let head = [UInt8]("id: \(event.id)\nevent: \(event.name)\ndata: ".utf8)
            return head + event.data + "\n\n".utf8
        }
    }
}
