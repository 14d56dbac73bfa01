import Synchronization

/// Collects the recording of each world when it is deleted or the server stops.
package final class RecordingArchive: Sendable {
    private static let maximumBytes = 64 << 20

    private let contents = Mutex<(recordings: [Recording], bytes: Int, omitted: Int)>(([], 0, 0))

    package init() {}

    package var recordings: [Recording] { contents.withLock { $0.recordings } }
    /// The number of deleted worlds that did not fit.
    package var omitted: Int { contents.withLock { $0.omitted } }

    func add(_ recorder: Recorder, isDeleted: Bool) {
        let recording = recorder.recording
        let bytes = isDeleted ? recorder.bytes + (recording.checkpoint?.byteCount ?? 0) : 0
        guard !recording.steps.isEmpty || recording.incomplete != nil else { return }
        contents.withLock { contents in
            if contents.bytes + bytes > Self.maximumBytes {
                contents.omitted += 1
            } else {
                contents.recordings.append(recording)
                contents.bytes += bytes
            }
        }
    }
}
