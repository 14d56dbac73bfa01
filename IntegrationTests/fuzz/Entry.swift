/// libFuzzer's entry point. Each of the other files defines `check` for one parser.
@_cdecl("LLVMFuzzerTestOneInput")
public func testOneInput(_ start: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    do {
        try check(Array(UnsafeBufferPointer(start: start, count: count)))
    } catch {
        fatalError("unexpected error: \(error)")
    }
    return 0
}
