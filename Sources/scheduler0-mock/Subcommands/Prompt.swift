import ArgumentParser
import CivilTime
import MockCore
import MockServer
import Scheduler0MockUserInput
import WireJSON

/// `prompt TEXT`: runs the schedule generator without a server, and prints its result as JSON.
struct Prompt: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prompt",
        abstract: "Read a schedule from a sentence and print it as JSON.",
        discussion: """
            Prints the list of job configurations that POST /prompt would return. If the sentence describes no \
            schedule, prints the reason and exits 1. With - as TEXT, sentences are read from standard input, one \
            per line, and each produces one line of JSON.
            """)

    @Argument(help: "The sentence.")
    var text: String

    @Option(help: "The IANA time zone for times in the sentence.")
    var timezone = "UTC"

    @Option(
        help: ArgumentHelp(
            "The current time, read in --timezone unless it has an offset. (default: the wall clock)", valueName: "date"
        ))
    var now: String?

    @Flag(help: "Show in metadata how each phrase was interpreted.")
    var explain = false

    func run() throws {
        guard let zone = Zone(identifier: timezone) else {
            throw CommandFailure.cannotStart("--timezone \(timezone) is not an IANA time zone such as Europe/Berlin")
        }
        let now = try instant(in: zone)
        guard text == "-" else {
            let preview = PromptPreview(text: text, zone: zone, now: now, explain: explain)
            Standard.output.write(preview.json.prettyPrinted() + "\n")
            if preview.isRefused { throw CommandFailure.exit(1) }
            return
        }
        var lines = InputLines()
        do {
            while let line = try lines.next() {
                let preview = PromptPreview(text: line, zone: zone, now: now, explain: explain)
                Standard.output.write(preview.json.text + "\n")
            }
        } catch {
            throw CommandFailure.cannotStart("\(error)")
        }
    }

    private func instant(in zone: Zone) throws -> Instant {
        guard let now else { return WallClock().now }
        guard let instant = Instant(input: now, in: zone) else {
            throw CommandFailure.cannotStart("--now \(now) is not a date such as \(Instant.inputExamples)")
        }
        return instant
    }
}
