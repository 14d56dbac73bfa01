import SeededTesting
import TestTraits
import Testing
import WireJSON

@testable import MockCore
@testable import MockEngine

/// Stores in memory share connections and pages, which must never affect their contents.
@Suite(.alone) struct SharedConnectionTests {
    private struct Undone: Error {}

    /// Each test has its own `EmptyDatabase`, and so its own pool of connections.
    private let blank: EmptyDatabase

    init() throws {
        let tables = "CREATE TABLE notes (id INTEGER PRIMARY KEY, text TEXT NOT NULL)"
        blank = try EmptyDatabase(Schema([.init(mark: "notes", sql: [tables])]))
    }

    private func add(_ text: String, _ db: Database) throws {
        try db.run("INSERT INTO notes (text) VALUES (?)", [text])
    }

    private func notes(_ db: Database) throws -> [String] {
        try db.all("SELECT text FROM notes ORDER BY id") { $0[0] }
    }

    /// The two databases have identical headers, which is all that SQLite checks before it trusts its page cache.
    @Test func storesWithEqualCommitCountsKeepTheirOwnRows() throws {
        let (one, other) = (try Store(path: nil, blank), try Store(path: nil, blank))
        try one.access { try add("one", $0) }
        try other.access { try add("other", $0) }
        #expect(try one.access(notes) == ["one"])
        #expect(try other.access(notes) == ["other"])
    }

    /// Each store has had one schema change, so SQLite's schema cookie cannot distinguish them.
    @Test func storesWithDifferentIndexesKeepTheirOwnSchemas() throws {
        let stores = try (0...Connections.maximumIdle + 2).map { _ in try Store(path: nil, blank) }
        for (number, store) in stores.enumerated() {
            try store.access { try $0.script("CREATE INDEX index\(number) ON notes(text)") }
        }
        for (number, store) in stores.enumerated() {
            #expect(try store.access { try $0.count("SELECT COUNT(*) FROM notes INDEXED BY index\(number)") } == 0)
        }
    }

    /// A temporary table lives as long as its connection.
    @Test func storesWithIndexesKeepTheirConnections() throws {
        let stores = try (0..<Connections.maximumIdle * 2).map { _ in try Store(path: nil, blank) }
        for store in stores { try store.access { try $0.script("CREATE INDEX own ON notes(text)") } }
        for store in stores { try store.access { try $0.script("CREATE TEMP TABLE mark (id)") } }
        let marks = "SELECT COUNT(*) FROM temp.sqlite_master"
        for store in stores { #expect(try store.access { try $0.count(marks) } == 1) }
        try stores[0].clear()
        #expect(try stores[0].access { try $0.count(marks) } == 0)
    }

    @Test func reservationsAreLimitedAndGivenBack() {
        var held = (0...Connections.maximumReservations).compactMap { _ in blank.connections.reserve() }
        #expect(held.count == Connections.maximumReservations)
        held.removeLast()
        #expect(blank.connections.reserve() != nil)
        withExtendedLifetime(held) {}
    }

    /// The transaction is larger than SQLite's cache, so pages are written before the rollback.
    @Test func aLargeTransactionRollsBackCompletely() throws {
        let store = try Store(path: nil, blank)
        try store.access { try add("kept", $0) }
        #expect(throws: Undone.self) {
            try store.access { db in
                try db.transaction {
                    for _ in 1...400 { try add(String(repeating: "x", count: 10_000), db) }
                    throw Undone()
                }
            }
        }
        #expect(try notes(store.view()) == ["kept"])
        #expect(try store.view().first("PRAGMA integrity_check") { $0[0] as String } == "ok")
    }

    /// Several threads share one pool, and each compares its stores, on disk and in memory, with plain arrays.
    @Test func randomConcurrentOperationsKeepEachStoresContents() async throws {
        try await withThrowingDiscardingTaskGroup { group in
            for seed: UInt64 in 1...4 { group.addTask { try doAtRandom(seed: seed) } }
        }
    }

    private func doAtRandom(seed: UInt64) throws {
        var chance = SeededGenerator(seed: seed)
        let stores = try (0..<5).map { try Store(path: StateTests.database($0 == 0), blank) }
        var lists = stores.map { _ in [String]() }
        var view = (db: try stores[1].view(), list: lists[1])
        for step in 1...500 {
            let (one, other) = (Int.random(in: 0..<5, using: &chance), Int.random(in: 0..<5, using: &chance))
            let store = stores[one]
            let text = String(repeating: "\(seed) \(step) ", count: .random(in: 1...600, using: &chance))
            switch Int.random(in: 0..<16, using: &chance) {
            case 0:
                try store.clear()
                lists[one] = []
            case 1:
                try store.take(from: stores[other].copied())
                lists[one] = lists[other]
            case 2: try store.access { try $0.script("CREATE INDEX index\(step) ON notes(text)") }
            case 3:
                try store.access { try $0.script("DELETE FROM notes WHERE id = (SELECT MIN(id) FROM notes)") }
                lists[one] = Array(lists[one].dropFirst())
            case 4:
                try store.access {
                    try $0.script("BEGIN; CREATE INDEX undone ON notes(id); DELETE FROM notes; ROLLBACK")
                }
            case 5 where store.isInMemory:
                try #require(try notes(view.db) == view.list, "seed \(seed), step \(step)")
                view = (try store.view(), lists[one])
            default:
                try store.access { try add(text, $0) }
                lists[one].append(text)
            }
            try #require(try stores[other].access(notes) == lists[other], "seed \(seed), step \(step)")
        }
        for store in stores {
            #expect(try store.access { try $0.first("PRAGMA integrity_check") { $0[0] as String } } == "ok")
        }
    }

    @Test func aWorldThatSharesConnectionsBehavesLikeOneInAFile() throws {
        func live(_ test: TestWorld, between: () -> Void) throws -> [String] {
            between()
            // Another world's writes must leave this one untouched, so that setting the clock reloads its seed.
            _ = test.control("PUT", "clock", ["mode": "frozen", "now": "2026-03-01T00:00:00Z"])
            between()
            let job = test.job(["spec": "*/5 * * * *", "executorId": .int(test.webhook()), "retryMax": 2])
            _ = test.control("PUT", "snapshots/before")
            try test.advance(by: "PT1H") { $0.id % 2 == 0 }
            between()
            let after = test.log(job) + [test.control("GET", "state").text]
            #expect(test.control("POST", "snapshots/before/restore").status == 204)
            between()
            try test.advance(by: "PT2H")
            return after + [test.control("GET", "state").text]
        }
        let other = try TestWorld()
        let alone = try live(TestWorld(database: StateTests.database(true))) {}
        #expect(try live(TestWorld()) { _ = other.job(["spec": "0 9 * * *"]) } == alone)
    }

    @Test func aListGetsItsIndexWhenItHasGrown() throws {
        let test = try TestWorld()
        func indexesAfterAList() throws -> Int64 {
            #expect(test.call("GET", "/jobs").status == 200)
            return try test.world.engine.store.view().count(
                "SELECT COUNT(*) FROM sqlite_master WHERE name GLOB 'list_*'")
        }
        _ = test.job(["spec": "0 9 * * *"])
        #expect(try indexesAfterAList() == 0)
        for _ in 1...200 { _ = test.job(["spec": "0 9 * * *"]) }
        _ = test.control("PUT", "snapshots/unindexed")
        #expect(try indexesAfterAList() == 1)
        #expect(test.control("POST", "snapshots/unindexed/restore").status == 204)
        #expect(try indexesAfterAList() == 1)
    }
}
