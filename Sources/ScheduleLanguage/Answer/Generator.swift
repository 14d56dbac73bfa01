internal import CivilTime

/// Returns the jobs for an English prompt, or the reason why there are none.
///
/// The function is pure, so the same request always gives the same result.
public func schedule(_ request: ScheduleRequest) -> ScheduleAnswer {
    guard request.prompt.utf8.count <= ScheduleRequest.maximumPromptBytes else {
        return .refused(
            .reject("prompt_too_long", "A prompt has at most \(ScheduleRequest.maximumPromptBytes) bytes."))
    }
    return schedule(request, ReadPrompt(request)).answer
}

/// Also returns the reading that the answer is based on.
func schedule(_ request: ScheduleRequest, _ prompt: ReadPrompt) -> (answer: ScheduleAnswer, prompt: ReadPrompt) {
    do {
        return (.jobs(try Generator(request: request, prompt: prompt).jobs()), prompt)
    } catch {
        for guess in SecondGuess.allCases where SecondGuess.canResolve(error) {
            if let jobs = try? Generator(request: request, prompt: prompt, guess: guess).jobs() {
                return (.jobs(jobs), prompt)
            }
        }
        let numbers = error == .twoTimes && prompt.numbers.isEmpty ? BareDigits(prompt).replaceable : []
        if !numbers.isEmpty {
            let second = schedule(request, ReadPrompt(request, numbers: numbers))
            if case .jobs = second.answer { return second }
        }
        return (.refused(error), prompt)
    }
}

/// Runs the steps from a prompt to its jobs: tokens, fragments, frames, schedules and jobs.
struct Generator {
    let request: ScheduleRequest
    let prompt: ReadPrompt
    var guess: SecondGuess?

    /// This is enough for two schedules whose dates have to be listed individually.
    static let maximumJobs = 100

    func jobs() throws(Refusal) -> [JobConfiguration] {
        let reader = prompt.reader
        guard reader.count > 0 else { throw .reject("empty_prompt", "There is no prompt.") }
        let fragments = try understood(reader)
        let utterance = Utterance(reader: reader, fragments: fragments)
        let schedules = try self.schedules(reader, fragments, utterance)
        let wordedJob = Wording(request: request, reader: prompt.written, fragments: fragments, utterance: utterance)
            .job
        var jobs: [JobConfiguration] = []
        for schedule in schedules {
            guard jobs.count <= Self.maximumJobs else {
                throw .clarify(
                    "too_many_schedules",
                    "That needs more than \(Self.maximumJobs) jobs; ask for its schedules one by one.")
            }
            jobs += try JobBuilder(schedule: schedule, request: request, wordedJob: wordedJob).jobs()
        }
        return jobs
    }

    /// Returns the schedule's fragments, after checking that the prompt is a request and that no time word was skipped.
    private func understood(_ reader: Reader) throws(Refusal) -> [Fragment] {
        if let objection = prompt.objection { throw objection }
        let strong = try Attributes(reader: reader, fragments: prompt.fragments).settled()
        guard strong.contains(where: \.kind.saysWhen) else {
            throw prompt.fragments.lazy.compactMap(\.kind.refusal).first
                ?? .clarify(
                    "request_without_time",
                    "When should that happen? Say for example 'tomorrow at 9am' or 'every Monday'.")
        }
        if !strong.contains(where: \.kind.isRefusal),
            let refusal = UnreadTimeWords(reader: reader, fragments: prompt.fragments).refusal()
        {
            throw refusal
        }
        return strong
    }

    private func schedules(_ reader: Reader, _ fragments: [Fragment], _ utterance: Utterance) throws(Refusal)
        -> [Schedule]
    {
        let frames = try FrameBuilder.frames(reader: reader, fragments: fragments)
        guard frames.count <= 12 else {
            throw .clarify("too_many_schedules", "A prompt can have at most 12 schedules.")
        }
        let asker = MomentCalendar(now: request.now, zone: request.zone)
        var schedules: [Schedule] = []
        for frame in frames where !frame.isEmpty {
            guard let zone = frame.zone.map({ Zone(identifier: $0) }) ?? request.zone else { throw .unknownZone }
            let calendar = MomentCalendar(now: request.now, zone: zone)
            var interpreter = Interpreter(
                frame: frame, utterance: utterance, calendar: calendar, asker: asker, deadline: prompt.deadline,
                guess: guess)
            var schedule = try interpreter.schedule()
            schedule.notes += prompt.notes + BareDigits(prompt).notes(for: frame.times)
            schedules.append(schedule)
        }
        if schedules.contains(where: \.isDayAssumed),
            UnreadTimeWords(reader: reader, fragments: prompt.fragments).namesDay
        {
            throw .clarify("day_not_said", "On which day? The prompt only names a day of something else.")
        }
        guard !schedules.isEmpty else { throw .noTime }
        return schedules
    }
}

extension Fragment.Kind {
    /// Whether the fragment can form a schedule by itself. Zones, bounds and exceptions only modify one.
    var saysWhen: Bool {
        switch self {
        case .start, .end, .lasting, .zone, .except, .filler, .period: false
        default: true
        }
    }
}
