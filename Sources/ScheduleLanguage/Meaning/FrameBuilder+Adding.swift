/// Adds each kind of fragment to the current frame.
extension FrameBuilder {
    mutating func add(_ item: Fragment, at index: Int) throws(Refusal) {
        switch item.kind {
        case .step(let amount) where amount.unit < .day: frame.timeStep = amount
        case .step(let amount): try addDayStep(amount, index)
        case .perUnit(let count, let unit): frame.perUnit = (count, unit)
        case .days(let names): try addDays(names, index)
        case .monthDays(let days): try addMonthDays(days)
        case .months(let names):
            var all = names
            all.months.formUnion(frame.months?.months ?? [])
            all.isRecurring = all.isRecurring || frame.months?.isRecurring == true
            all.isEvery = all.isEvery || frame.months?.isEvery == true
            frame.months = all
        case .dates(let days, let isYearly):
            // "Grandad's 80th, 9 May, order the cake on 2 May"
            guard frame.dates.isEmpty || !reader.beginsOrder(gap(before: index)) else { throw .twoDays }
            frame.dates += days
            frame.isYearly = frame.isYearly || isYearly
        case .moments(let days):
            guard frame.moments.isEmpty || frame.moments == days || isBehindJoint(index) else { throw .twoDays }
            frame.moments += days
        case .elapsed(let seconds, let day): frame.elapsed.append((seconds, day))
        case .stamp(let stamp): frame.stamps.append(stamp)
        case .times(let clocks): try addTimes(clocks, index)
        case .dayPart(let part): if !frame.dayParts.contains(part) { frame.dayParts.append(part) }
        case .minutes(let minutes): frame.minutes += minutes
        case .window(let window): addWindow(window)
        case .start(let point): frame.start = point
        case .end(let point):
            if let first = frame.end, first != point { frame.hasTwoEnds = true }
            frame.end = point
        case .period(let unit, let ahead): frame.period = (unit, ahead)
        case .lasting(let amount): frame.lasting = amount
        case .runs(let count): frame.runs = count
        case .zone(let identifier): if frame.zone == nil || !isRestated(index - 1) { frame.zone = identifier }
        case .except(let exception): frame.exceptions.append(exception)
        case .refusal(let refusal): throw refusal
        case .filler: break
        }
    }

    private mutating func addDayStep(_ amount: Amount, _ index: Int) throws(Refusal) {
        guard let known = frame.dayStep, known != amount else {
            frame.dayStep = amount
            return
        }
        // The shorter interval wins ("every day of every week"), unless the other has a count, as in "every 2 weeks".
        guard known.count == 1 || amount.count == 1, !isGapJoined(index) else { throw .twoIntervals }
        frame.dayStep = (known.count, amount.unit) > (amount.count, known.unit) ? known : amount
    }

    private mutating func addDays(_ names: DayNames, _ index: Int) throws(Refusal) {
        guard var known = frame.days, !known.isGroup || known.days != names.days else {
            frame.days = names
            return
        }
        // In "Band on Friday, tune the guitar on Thursday at 6pm", the time may apply to only one of the days.
        guard !reader.beginsOrder(gap(before: index)) || known.repetition != .single || names.repetition != .single
        else {
            throw .twoDays
        }
        if !isJoined(index), !isGapJoined(index), names.isEvery != known.isEvery {
            // "watch Friday Night Lights every Sunday"
            guard names.isEvery, known.repetition == .single, !names.isGroup else { throw .twoDays }
            frame.days = names
            return
        }
        // "weekday build at noon, Sunday to Thursday"
        guard !known.isGroup || !names.isGroup || items[index - 1].kind.isDaysOfWeek else { throw .twoDays }
        known.days.formUnion(names.days)
        if names.repetition != .single { known.repetition = .always }
        known.isGroup = known.isGroup || names.isGroup
        frame.days = known
    }

    private mutating func addMonthDays(_ days: MonthDays) throws(Refusal) {
        guard var known = frame.monthDays else {
            frame.monthDays = days
            return
        }
        // "on the 28th of each month, only in December on the 20th"
        guard frame.months == nil && frame.exceptions.allSatisfy(\.months.isEmpty) || known.scope == .unspecified else {
            throw .twoDays
        }
        known.days += days.days
        known.isEvery = known.isEvery || days.isEvery
        frame.monthDays = known
    }

    private mutating func addTimes(_ clocks: [WrittenClock], _ index: Int) throws(Refusal) {
        if isRestated(index) {
            if frame.zone == nil, clocks[0].reading == .exact { frame.times = clocks }
            return
        }
        if !frame.times.isEmpty {
            let isSame = Set(clocks.map(\.minuteOfDay)) == Set(frame.times.map(\.minuteOfDay))
            // "open it at 8 every morning, close it at 8:15"; not "lock it at 22:00 on weekdays and open it at 6:00"
            let last = frame.times.map(\.minuteOfDay).max() ?? 0
            let isLater =
                frame.dayParts.allSatisfy { $0 == .morning }
                && clocks.allSatisfy { $0.reading != .face && $0.minuteOfDay > last }
            let isClear = frame.dayParts.isEmpty && (frame.days == nil || clocks.allSatisfy { $0.reading == .face })
            let isOtherAction = isOtherAction(index) && (isLater || isClear)
            let isBehindTime = items[index - 1].kind.isClock || items[index - 1].kind.isZone
            guard isSame || isJoined(index) || isOtherAction || isBehindTime && isDirect(index) else { throw .twoTimes }
            if isSame { return }
        }
        frame.times = try ClockReading.distributed(frame.times + clocks)
    }

    /// "at 2:30 (14:30)", "at 8am UTC (3am EST)": the same time again in brackets.
    func isRestated(_ index: Int) -> Bool {
        guard index > 0, let clock = items[index].kind.clock, frame.times.count == 1,
            reader.isMark(items[index].range.lowerBound - 1, "(")
        else { return false }
        return (clock.minuteOfDay - frame.times[0].minuteOfDay) % (clock.reading == frame.times[0].reading ? 1440 : 720)
            == 0
            || frame.zone != nil && items.dropFirst(index + 1).first?.kind.isZone == true
    }

    /// Whether the time continues a list of times: "9am 5pm", "on at 9am and off at 5pm", but not "at 9am (10am on
    /// weekends)" or "3am, that's 4am for us".
    private func isDirect(_ index: Int) -> Bool {
        let gap = gap(before: index)
        return gap.isEmpty || reader.mentions("and n", in: gap)
            || reader.isMark(gap.lowerBound, ",") && !reader.isWord(gap.lowerBound + 1, Sentence.pronouns)
    }

    /// Adds a window, or merges it with the previous one if each has only one end: "from 9am ... until 5pm".
    private mutating func addWindow(_ window: Window) {
        var whole = window
        if let last = frame.windows.last, last.to == nil && window.from == nil || last.from == nil && window.to == nil {
            whole = frame.windows.removeLast()
            whole.from = whole.from ?? window.from
            whole.to = whole.to ?? window.to
        }
        frame.windows.append(whole)
    }
}
