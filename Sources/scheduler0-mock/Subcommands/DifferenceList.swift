import ArgumentParser
import MockCore

/// `differences`: where the real server departs from its documents.
struct DifferenceList: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "differences",
        abstract: "List the real server's known deviations from its documentation, with workarounds.",
        discussion: "The names are those of --quirk, --no-quirk and the header X-Mock-Differs.")

    @Flag(help: "Print docs/differences.md.")
    var markdown = false

    func run() { Standard.output.write(markdown ? Self.page : Self.list) }

    private static var list: String {
        Quirk.allCases.map { quirk in
            let facts = quirk.facts
            return """
                \(quirk.name)
                  documents    \(facts.documents)
                  real server  \(facts.server)
                  write        \(facts.instead)

                """
        }.joined()
    }

    // MARK: The page of the documentation

    private static var page: String {
        """
        # Where the real server departs from its documents

        Made by `scheduler0-mock differences --markdown`; each name is a *quirk* that can be switched.

        By default the mock does what the documents say. Where a request would have gone otherwise on the real server,
        the mock tells: in the header `X-Mock-Differs`, in `GET /__admin/differences`, once in the log, and at the end
        of `scheduler0-mock exec`. A run that is green and has nothing to tell is green on the real server, too, as far
        as it is known.

        In CI, run the tests twice: once as the documents have it, once as the real server does.

        ```sh
        scheduler0-mock exec -- pytest
        scheduler0-mock exec --profile server -- pytest
        ```

        Or once, and let a difference fail the run:

        ```sh
        scheduler0-mock exec --fail-on-differences -- pytest
        ```

        `--profile server` switches all of them on; `--quirk NAME` and `--no-quirk NAME` switch one.
        "Since" is the oldest server that was seen to do it.

        ## Told when they matter

        \(table(isTold: true))

        ## Not told

        These differ in form only, or by chance: a suite that is written for them sees nothing.

        \(table(isTold: false))

        """
    }

    private static func table(isTold: Bool) -> String {
        let rows = Quirk.allCases.filter { $0.facts.isTold == isTold }.map { quirk in
            let facts = quirk.facts
            return "| `\(quirk.name)` | \(facts.documents) | \(facts.server) | \(facts.instead) | \(facts.since) |"
        }
        let head = ["| Quirk | The documents | The real server | Write | Since |", "|---|---|---|---|---|"]
        return (head + rows).joined(separator: "\n")
    }
}
