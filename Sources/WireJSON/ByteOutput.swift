/// A growing buffer of bytes. Appending to an array checks each time whether it is shared, which was most of the cost of
/// writing JSON.
struct ByteOutput: ~Copyable {
    private var storage = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 1_000)
    private var count = 0

    deinit { storage.deallocate() }

    var array: [UInt8] { Array(UnsafeBufferPointer(rebasing: storage[..<count])) }

    mutating func append(_ byte: UInt8) {
        reserve(1)
        storage[count] = byte
        count += 1
    }

    mutating func append(contentsOf bytes: UnsafeBufferPointer<UInt8>) {
        reserve(bytes.count)
        count = storage[count...].initialize(fromContentsOf: bytes)
    }

    mutating func append(decimal number: Int64) {
        if number < 0 { append(UInt8(ascii: "-")) }
        append(digitsOf: number.magnitude)
    }

    private mutating func append(digitsOf number: UInt64) {
        if number >= 10 { append(digitsOf: number / 10) }
        append(UInt8(ascii: "0") + UInt8(number % 10))
    }

    private mutating func reserve(_ more: Int) { if count + more > storage.count { grow(to: 2 * (count + more)) } }

    private mutating func grow(to capacity: Int) {
        let larger = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: capacity)
        _ = larger.initialize(fromContentsOf: UnsafeBufferPointer(rebasing: storage[..<count]))
        storage.deallocate()
        storage = larger
    }
}
