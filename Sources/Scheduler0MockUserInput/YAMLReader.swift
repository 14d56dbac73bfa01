import WireJSON

/// Converts one YAML document to JSON values, with anchors and merge keys.
///
/// Scalars follow YAML 1.2: `no`, `09:00` and `2026-01-01` are strings. Keys are always strings.
final class YAMLReader {
    private static let text = InputKind(name: "YAML (JSON may be larger)", limitMiB: 32)
    private static let aliasLimitMiB = 16
    private static let depthLimit = 512
    private static let warningLimit = 10

    /// A value with its size and depth after alias expansion.
    private struct Node {
        var json = JSON.null
        var size = 16
        var height = 0

        mutating func count(_ child: Node) {
            size += child.size
            height = max(height, child.height + 1)
        }
    }

    private let events: YAMLEvents
    private var anchors: [String: Node] = [:]
    private var aliasedBytes = 0
    private var path: [String] = []
    private var warnings: [String] = []
    private var search: (path: [String], place: String)?

    init(_ bytes: UnsafeRawBufferPointer) throws(InputError) {
        try Self.text.checkSize(bytes.count)
        events = try YAMLEvents(bytes)
    }

    func document(warn: (String) -> Void = { _ in }) throws(InputError) -> JSON {
        var root: Node?
        while case let event = try events.next(), event.kind != .endOfStream {
            // Helm renders a template without output as an empty document.
            guard !event.isEmpty else { continue }
            guard root == nil else { throw event.error("a second YAML document starts here; expected only one") }
            root = try node(event)
        }
        guard let root else { throw InputError("the YAML document is empty") }
        for warning in warnings.prefix(Self.warningLimit) { warn(warning) }
        if warnings.count > Self.warningLimit { warn("\(warnings.count - Self.warningLimit) more warnings like these") }
        return root.json
    }

    func place(of path: [String]) throws(InputError) -> String? {
        search = (path, "")
        _ = try document()
        return search?.place
    }

    private func node(_ event: YAMLEvents.Event) throws(InputError) -> Node {
        if CallStack.isLow { return try CallStack.extended { () throws(InputError) in try self.node(event) } }
        if search?.path.starts(with: path) == true { search?.place = event.place }
        try checkDepth(0, event)
        let tag = event.tag.map { String($0.trimmingPrefix("tag:yaml.org,2002:")) }
        if let tag, !["!", "str", "timestamp", "int", "float", "bool", "null", "map", "seq"].contains(tag) {
            throw event.error("the YAML tag \(tag) is not supported")
        }
        var node = Node()
        switch event.kind {
        case .scalar(let text, let isPlain):
            let isTyped = tag.map { ["int", "float", "bool", "null"].contains($0) } ?? isPlain
            node.json = isTyped ? Self.typed(text) : .string(text)
            node.size += text.utf8.count
            // The value is not shown, because it may be a secret.
            if tag == nil, Self.changesText(text, asNumber: node.json) {
                warnings.append(
                    "\(event.place): YAML reads this value as a number, which changes its text; quote it to keep it")
            }
        case .alias(let name): node = try alias(name, event)
        case .sequence: node = try sequence()
        case .mapping(let isFlow): node = try mapping(isFlow: isFlow)
        case .endOfCollection, .endOfStream: throw event.error("the YAML document is empty")
        }
        if let anchor = event.anchor { anchors[anchor] = node }
        return node
    }

    private func child(_ event: YAMLEvents.Event, at step: String) throws(InputError) -> Node {
        path.append(step)
        defer { path.removeLast() }
        return try node(event)
    }

    private func checkDepth(_ height: Int, _ event: YAMLEvents.Event) throws(InputError) {
        if path.count + height > Self.depthLimit { throw event.error("nested deeper than \(Self.depthLimit) levels") }
    }

    private func alias(_ name: String, _ event: YAMLEvents.Event) throws(InputError) -> Node {
        guard let node = anchors[name] else { throw event.error("the alias *\(name) has no complete anchor before it") }
        try checkDepth(node.height, event)
        aliasedBytes += node.size
        guard aliasedBytes <= Self.aliasLimitMiB << 20 else {
            throw event.error("YAML aliases expand to more than the limit of \(Self.aliasLimitMiB) MiB")
        }
        return node
    }

    private func sequence() throws(InputError) -> Node {
        var result = Node()
        var elements: [JSON] = []
        while case let event = try events.next(), event.kind != .endOfCollection {
            let element = try child(event, at: String(elements.count))
            result.count(element)
            elements.append(element.json)
        }
        result.json = .array(elements)
        return result
    }

    private func mapping(isFlow: Bool) throws(InputError) -> Node {
        var result = Node()
        var object = JSONObject()
        var keys: Set<String> = []
        var merged: [JSONObject] = []
        while case let event = try events.next(), event.kind != .endOfCollection {
            let key = try key(event)
            guard keys.insert(key).inserted else { throw event.error(JSONError.duplicate(key, offset: 0).message) }
            let valueEvent = try events.next()
            let value = try child(valueEvent, at: key)
            if isFlow, valueEvent.isEmpty, !object.isEmpty {
                warnings.append(
                    "\(event.place): YAML reads this as a key without a value; inside { }, quote a value that has a comma"
                )
            }
            result.count(value)
            result.size += key.utf8.count
            guard event.kind == .scalar("<<", isPlain: true) else {
                object.append(key, value.json)
                continue
            }
            for source in value.json.arrayValue ?? [value.json] {
                guard let fields = source.objectValue else { throw event.error("<< can only merge mappings") }
                merged.append(fields)
            }
        }
        for (key, value) in merged.joined() where keys.insert(key).inserted { object.append(key, value) }
        result.json = .object(object)
        return result
    }

    private func key(_ event: YAMLEvents.Event) throws(InputError) -> String {
        if case .alias(let name) = event.kind, let key = try alias(name, event).json.stringValue { return key }
        guard case .scalar(let key, _) = event.kind else {
            throw event.error("a key must be a string; quote values that start with { or [")
        }
        if let anchor = event.anchor { anchors[anchor] = Node(json: .string(key), size: 16 + key.utf8.count) }
        return key
    }

    /// As with `01234`, `+49`, `1.10` or `12e3`. `1.0` is a common way to write a number.
    private static func changesText(_ text: String, asNumber value: JSON) -> Bool {
        value.doubleValue != nil && text != value.text && text != "\(value.text).0"
    }

    private static func typed(_ text: String) -> JSON {
        switch text {
        case "", "~", "null", "Null", "NULL": return .null
        case "true", "True", "TRUE": return true
        case "false", "False", "FALSE": return false
        default: break
        }
        for (prefix, radix) in [("0x", 16), ("0o", 8)] where text.hasPrefix(prefix) {
            if let number = Int64(text.dropFirst(2), radix: radix) { return .int(number) }
        }
        guard text.utf8.allSatisfy({ "0123456789+-.eE".utf8.contains($0) }) else { return .string(text) }
        if let number = Int64(text) { return .int(number) }
        if let number = try? JSON.parse(text) { return number }
        guard let number = Double(text), number.isFinite else { return .string(text) }
        return .double(number)
    }
}
