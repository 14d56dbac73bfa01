import CivilTime
import ScheduleLanguage

/// No prompt within the API's length limit crashes or stalls the parser.
func check(_ bytes: [UInt8]) throws {
    let prompt = String(decoding: bytes.prefix(160), as: UTF8.self)
    _ = classify(prompt)
    _ = schedule(ScheduleRequest(prompt: prompt, now: Instant(seconds: 1_767_225_600), explain: true))
    _ = describe(prompt)
}
