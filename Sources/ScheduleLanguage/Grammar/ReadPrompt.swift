internal import CivilTime

/// A parsed prompt, which the classifier and the generator share.
final class ReadPrompt {
    /// The prompt as written, and the same with the time phrases of its task hidden from the grammar.
    let written: Reader, reader: Reader
    private let question: Refusal?
    /// The parsed fragments, in prompt order.
    let fragments: [Fragment]
    /// What sort of sentence it is.
    private(set) lazy var reason = ClassificationReason.of(reader, fragments)

    /// The positions of the digits that are read as numbers of the task, as if each had a "#". See `BareDigits`.
    let numbers: [Int]
    /// What has been assumed about them.
    let notes: [String]

    convenience init(_ request: ScheduleRequest, numbers: [Int] = []) {
        self.init(request.prompt, today: request.today, ownZones: request.ownZones, numbers: numbers)
    }

    init(_ text: String, today: CivilDate? = nil, ownZones: [String: String] = [:], numbers: [Int] = []) {
        var tokens = Tokenizer.tokens(of: text)
        self.numbers = numbers
        notes = numbers.map { "\(tokens[$0].text) is assumed to be a number" }
        for index in numbers { (tokens[index].kind, tokens[index].text) = (.opaque, "#") }
        let first = Reader(tokens: tokens, ownZones: ownZones)
        let guessed = Parser.fragments(first)
        let quantities = Quantities(reader: first, fragments: guessed).positions
        for index in quantities { tokens[index].kind = .opaque }
        written = quantities.isEmpty ? first : Reader(tokens: tokens, ownZones: ownZones)
        let found = quantities.isEmpty ? guessed : Parser.fragments(written)
        let task = TaskPhrases(reader: written, fragments: found, today: today)
        for index in task.ranges.joined() { (tokens[index].kind, tokens[index].text) = (.opaque, "") }
        reader = task.ranges.isEmpty ? written : Reader(tokens: tokens, ownZones: ownZones)
        fragments =
            Background(reader: reader, fragments: task.ranges.isEmpty ? found : Parser.fragments(reader)).settled
        question = task.question
    }

    /// A "before June" that follows a part of the schedule.
    var deadline: Deadline? {
        let schedule = fragments.filter { !$0.isWeak && !$0.kind.isRefusal }.map(\.range)
        return schedule.compactMap { reader.deadline($0.upperBound) }.first { found in
            !schedule.contains { $0.contains(found.position) }
        }
    }

    /// The reason not to schedule the prompt even if its time phrases are valid, or nil. A bare schedule counts as a
    /// request here, although the classifier of the newer API level requires more.
    var objection: Refusal? {
        switch reason {
        case .informationalQuestion, .informationalRequest:
            .reject("question", "That is a question; say what should be scheduled and when.")
        case .negated:
            .clarify("negated_request", "Should something be scheduled or not? Say what should happen and when.")
        // "I need to leave at 5" leaves open whether it asks for something.
        case .declarative
        where reader.isWord(0, "i we") && reader.after(1, "must|should|need|want|gotta|ought|have to") != nil:
            .clarify("unclear_request", "Is that a request? Say for example 'remind me to' and when.")
        case .declarative:
            .reject("statement", "That states something; ask for a schedule, such as 'remind me every Monday at 9am'.")
        case .notAScheduleRequest where CodeSigns.found(in: reader):
            .reject("code", "That looks like code, not like a schedule in words.")
        // "every second" and "the laundry reminder" are incomplete requests rather than small talk.
        case .notAScheduleRequest: fragments.isEmpty && !reader.mentions("reminder remind") ? Self.chatter : nil
        case .timeWithoutRequest: isGreeting || isAboutTime ? Self.chatter : question
        case .requestWithTime, .requestWithoutTime: question
        }
    }

    /// "Monday is fine"
    private var isAboutTime: Bool {
        fragments.first.map { $0.range.lowerBound == 0 && reader.isWord($0.range.upperBound, "is was") } ?? false
    }

    private var isGreeting: Bool {
        reader.isWord(0, Self.greetings) && !reader.isMark(1, "-")
            && !reader.mentions("message text email mail call post card note announcement", in: 1..<4)
            || reader.after(0, "have a") != nil && reader.isWord(2, "nice good great lovely wonderful happy fun safe")
    }

    private static let chatter = Refusal.reject("chatter", "There is no request for a schedule in that.")
    private static let greetings = WordSet(
        """
        see talk catch happy good thanks thank hello hi hey bye lol haha congrats congratulations welcome merry nice \
        cheers wow yes sure great sorry goodbye goodnight greetings yeah nope cool awesome hmm ugh oh well
        """)
}
