import CScheduler0Document

/// The files that are compiled into the binary.
enum Embedded {
    static var openapi: [UInt8] { bytes(openapi_document(), openapi_document_length()) }
    static var flask: [UInt8] { bytes(flask_document(), flask_document_length()) }
    static var control: [UInt8] { bytes(control_document(), control_document_length()) }
    static var quickstart: [UInt8] { bytes(quickstart_seed(), quickstart_seed_length()) }
    static var full: [UInt8] { bytes(full_seed(), full_seed_length()) }

    private static func bytes(_ start: UnsafePointer<CUnsignedChar>, _ length: Int) -> [UInt8] {
        Array(UnsafeBufferPointer(start: start, count: length))
    }
}
