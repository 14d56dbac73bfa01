/// Generates keys, secrets and request IDs. They look random but depend only on the world's random seed and a number,
/// so that the same requests get the same responses.
struct Identifiers {
    let seed: UInt64

    /// Hex digits of a new API key. Read in source: server-behaviour 3.1 (about 184).
    func apiKey(_ number: Int64) -> String { hex("api-key", number, digits: 184) }

    /// The plain secret of a credential: 64 hex digits. Read in source: server-behaviour 3.1.
    func secret(_ number: Int64) -> String { hex("secret", number, digits: 64) }

    /// The secret key of the server: 64 hex digits, 32 bytes.
    func secretKey(_ number: Int64) -> String { hex("secret-key", number, digits: 64) }

    /// A request ID in the form of a KSUID: 27 characters of base 62, with later IDs sorting after earlier ones.
    /// Unordered IDs would make SQLite scan its whole cache at many commits.
    /// Read in source: server-behaviour 2.1.
    func requestID(_ number: Int64) -> String {
        var start = SeededNumbers(seed: seed, purpose: "request")
        var chance = SeededNumbers(seed: seed, purpose: "request", number)
        var place = start.next() >> 6 &+ UInt64(number) << 24 &+ chance.next() >> 40
        var head: [UInt8] = []
        while head.count < 10 {
            head.append(Self.letters[Int(place % 62)])
            place /= 62
        }
        return String(decoding: head.reversed(), as: UTF8.self) + text(Self.letters, length: 17, chance)
    }

    /// The request ID of a restore. It comes from its own sequence, because the backup has tasks with the same numbers.
    func restoreID(_ number: Int64, input: String) -> String {
        text(Self.letters, length: 27, SeededNumbers(seed: seed, purpose: "restore|\(input)", number))
    }

    /// Returns an ID of 32 hex digits for a job whose client gave none.
    func jobID(_ number: Int64) -> String { hex("job", number, digits: 32) }

    /// Returns a number in `0..<1`, which is always the same for the same `purpose` and `number`.
    func chance(_ purpose: String, _ number: Int64) -> Double {
        SeededNumbers.chance(seed: seed, purpose: purpose, number)
    }

    private static let digits = Array("0123456789abcdef".utf8)
    private static let letters = Array("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz".utf8)

    private func hex(_ purpose: String, _ number: Int64, digits: Int) -> String {
        text(Self.digits, length: digits, SeededNumbers(seed: seed, purpose: purpose, number))
    }

    private func text(_ letters: [UInt8], length: Int, _ numbers: SeededNumbers) -> String {
        var numbers = numbers
        return String(
            decoding: (0..<length).map { _ in letters[Int(numbers.next() % UInt64(letters.count))] }, as: UTF8.self)
    }
}
