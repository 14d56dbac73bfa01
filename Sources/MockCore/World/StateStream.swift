import CivilTime
import WireJSON

/// Streams the state document from a snapshot of the store, so that neither a large document nor a slow client blocks
/// the world.
final class StateStream {
    private static let pieceBytes = 64 << 10

    /// RFC 3339 has the years 0 to 9999. No clock reaches a date outside them, so the nearest one stands in for it.
    private static let firstDate = Instant(seconds: -62_167_219_200)
    private static let lastDate = WorldClock.end + .milliseconds(999)

    private let view: Database
    private var piece: [UInt8]
    private var tables: ArraySlice<StateTable>
    private var open: (table: StateTable, next: () throws -> Row?, isEmpty: Bool)?
    private var isOver = false

    /// - Parameter names: The lists to write, or nil for all.
    init(_ world: World, only names: [String]? = nil) throws {
        let (fields, all) = try world.engine.store.access { db in
            let document = StateDocument(world: world, db: db)
            return (try document.members(), document.tables)
        }
        if let unknown = names?.first(where: { name in !all.contains { $0.name == name } }) {
            let known = all.map(\.name).joined(separator: ", ")
            throw ControlError(status: 400, error: "the state has no list \(unknown)", hint: "its lists are \(known)")
        }
        view = try world.engine.store.view()
        tables = all.filter { names?.contains($0.name) ?? true }[...]
        piece = Array(JSON.object(fields).serialized().dropLast())
    }

    /// Returns the next piece, or nil at the end of the document.
    func next() throws -> [UInt8]? {
        guard !isOver else { return nil }
        while !isOver, piece.count < Self.pieceBytes { try goOn() }
        defer { piece = [] }
        return piece
    }

    private func goOn() throws {
        if let (table, next, isEmpty) = open {
            if let row = try next() {
                if !isEmpty { piece.append(UInt8(ascii: ",")) }
                piece += Self.json(row, of: table).serialized()
                open?.isEmpty = false
            } else {
                piece.append(UInt8(ascii: "]"))
                open = nil
            }
        } else if let table = tables.popFirst() {
            let names = table.columns.map(\.column).joined(separator: ", ")
            piece += Array(",\"\(table.name)\":[".utf8)
            open = (table, try view.rows("SELECT \(names) FROM \(table.table) ORDER BY \(table.order)"), true)
        } else {
            piece.append(UInt8(ascii: "}"))
            isOver = true
        }
    }

    private static func json(_ row: Row, of table: StateTable) -> JSON {
        var object = JSONObject()
        for (index, column) in table.columns.enumerated() {
            let value = json(row, index, column.kind)
            if !(column.omitsNull && value.isNull) { object.append(column.key, value) }
        }
        return .object(object)
    }

    private static func json(_ row: Row, _ index: Int, _ kind: StateTable.Kind) -> JSON {
        switch kind {
        // A counter that was loaded at its limit may have passed it since. It is clamped so that the export loads
        // again.
        case .int(let range) where range.lowerBound == 0:
            (row[index] as Int64?).map { .int(min($0, range.upperBound)) } ?? .null
        case .int: (row[index] as Int64?).map(JSON.int) ?? .null
        case .text: (row[index] as String?).map(JSON.string) ?? .null
        case .bool: (row[index] as Bool?).map(JSON.bool) ?? .null
        case .instant: (row[index] as Instant?).map { .string(min(max($0, firstDate), lastDate).rfc3339()) } ?? .null
        case .texts, .json: (row[index] as String?).flatMap { try? JSON.parse($0) } ?? .null
        case .scopes:
            (row[index] as String?).map { .array($0.split(separator: ",").map { .string(String($0)) }) } ?? .null
        }
    }
}
