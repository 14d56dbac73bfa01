import CScheduler0YAML

/// The event stream of libyaml's parser. It borrows the bytes it is given.
final class YAMLEvents {
    enum Kind: Equatable {
        case scalar(String, isPlain: Bool)
        case alias(String)
        case mapping(isFlow: Bool)
        case sequence, endOfCollection, endOfStream
    }

    struct Event {
        var kind: Kind
        let mark: yaml_mark_t
        var anchor: String?
        var tag: String?

        var place: String { mark.place }
        /// Nothing is written where a value could be.
        var isEmpty: Bool { kind == .scalar("", isPlain: true) }

        func error(_ reason: String) -> InputError { InputError(place: place, reason) }
    }

    private let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    private let bytes: UnsafeRawBufferPointer

    init(_ bytes: UnsafeRawBufferPointer) throws(InputError) {
        self.bytes = bytes
        guard yaml_parser_initialize(parser) == 1 else { throw InputError("out of memory") }
        yaml_parser_set_input_string(parser, bytes.baseAddress?.assumingMemoryBound(to: UInt8.self), bytes.count)
    }

    deinit {
        yaml_parser_delete(parser)
        parser.deallocate()
    }

    /// The next event; document boundaries are skipped.
    func next() throws(InputError) -> Event {
        while true {
            var raw = yaml_event_t()
            guard yaml_parser_parse(parser, &raw) == 1 else { throw failure }
            defer { yaml_event_delete(&raw) }
            if let event = Self.event(raw) { return event }
        }
    }

    private static func event(_ raw: yaml_event_t) -> Event? {
        typealias Text = UnsafeMutablePointer<UInt8>?
        func event(_ kind: Kind, _ anchor: Text = nil, _ tag: Text = nil) -> Event {
            Event(
                kind: kind, mark: raw.start_mark, anchor: anchor.map { String(cString: $0) },
                tag: tag.map { String(cString: $0) })
        }
        let data = raw.data
        switch raw.type {
        case YAML_SCALAR_EVENT:
            let scalar = data.scalar
            let text = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
            return event(.scalar(text, isPlain: scalar.style == YAML_PLAIN_SCALAR_STYLE), scalar.anchor, scalar.tag)
        case YAML_ALIAS_EVENT: return event(.alias(String(cString: data.alias.anchor)))
        case YAML_SEQUENCE_START_EVENT: return event(.sequence, data.sequence_start.anchor, data.sequence_start.tag)
        case YAML_MAPPING_START_EVENT:
            let start = data.mapping_start
            return event(.mapping(isFlow: start.style == YAML_FLOW_MAPPING_STYLE), start.anchor, start.tag)
        case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT: return event(.endOfCollection)
        case YAML_STREAM_END_EVENT, YAML_NO_EVENT: return event(.endOfStream)
        default: return nil
        }
    }

    private var failure: InputError {
        let state = parser.pointee
        var reason = [state.problem, state.context].compactMap { $0.map { String(cString: $0) } }.joined(separator: " ")
        if reason.contains("an alias") || reason.contains("cannot start any token") {
            reason += "; quote values that start with * or @, such as cron specs, and indent with spaces"
        } else if reason.contains("invalid Unicode character escape") {
            reason += #"; YAML has no surrogate pairs such as \ud83d\ude00: write \U0001F600, or the character itself"#
        }
        let place =
            state.error == YAML_READER_ERROR
            ? TextEncoding.place(of: state.problem_offset, in: bytes) : state.problem_mark.place
        return InputError(place: place, "invalid YAML: \(reason)")
    }
}

extension yaml_mark_t {
    fileprivate var place: String { "line \(line + 1), column \(column + 1)" }
}
