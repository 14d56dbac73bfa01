/// Groups fragments into frames, one for each schedule, and so decides which day goes with which time.
///
/// A schedule ends where another day or time begins that cannot belong to it: "every Tuesday at 9am and every Thursday
/// at 4pm" has two, "every Tuesday and Thursday at 9am" has one.
struct FrameBuilder {
    let reader: Reader
    let items: [Fragment]
    private var frames: [Frame] = []
    var frame = Frame()
    /// Whether the current schedule's time was said before its day.
    private var isTimeFirst = false

    static func frames(reader: Reader, fragments: [Fragment]) throws(Refusal) -> [Frame] {
        var builder = FrameBuilder(reader: reader, items: fragments)
        for index in builder.items.indices { try builder.take(index) }
        return try builder.finished()
    }

    private mutating func take(_ index: Int) throws(Refusal) {
        let item = items[index]
        if item.kind.isDay, frame.hasDay, gap(before: index).count <= 2, follows("or", index) { throw .choiceOfDays }
        // "every 15 minutes of every hour"
        if case .step(let amount) = item.kind, amount.unit == .hour, frame.timeStep != nil, follows("of", index) {
            guard amount.count == 1, frame.windows.isEmpty else { throw .twoIntervals }
            return
        }
        if try startsNewFrame(index) {
            // "every hour until noon, then every two hours"
            if frame.end != nil || frame.lasting != nil, follows("then", index) {
                throw .clarify(
                    "two_intervals", "One schedule after the other is not known here; ask for each with its dates.")
            }
            frame.isInOwnZone = frame.zone == nil && item.kind.isClock && isInOtherZone(index, than: nil)
            frames.append(frame)
            frame = Frame()
            frame.isReplacement = replaces(index)
            let gap = gap(before: index)
            frame.isListed = !gap.isEmpty && gap.allSatisfy { reader.isMark($0, ",(") }
            frame.isBehindComma = gap.first.map { reader.isMark($0, ",") } ?? false
            isTimeFirst = false
        } else if let words = possibleExclusion(before: index) {
            throw .unread(reader, words)
        }
        // In "every 6 hours and at 1am", the time is an extra run and not the start of the interval.
        let isFurther = item.kind.isStep || frame.timeStep != nil && frame.times.isEmpty && frame.minutes.isEmpty
        let isAdded = follows("and plus also", index) && reader.word(item.range.upperBound) != "thereafter"
        if item.kind.isTime, frame.hasTime, isFurther, isAdded { throw .intervalAndTimes }
        if item.kind.isTime, !frame.hasDay { isTimeFirst = true }
        try add(item, at: index)
    }

    /// "but at 10 on Sundays", "on Sundays at 10 instead"
    private func replaces(_ index: Int) -> Bool {
        follows("but", index) && reader.word(items[index].range.lowerBound) != "only"
            || items[index...].prefix(3).contains { reader.word($0.range.lowerBound) == "instead" }
    }

    private func follows(_ words: StaticString, _ index: Int) -> Bool {
        reader.isWord(items[index].range.lowerBound - 1, words)
    }

    // MARK: Where schedules end

    private func startsNewFrame(_ index: Int) throws(Refusal) -> Bool {
        let kind = items[index].kind
        guard kind.isDay || kind.isTime || kind.isDayPart else { return false }
        if replaces(index), !frame.isEmpty, !frame.isReplacement || follows("but", index) { return true }
        if case .elapsed = kind {
            // "every day at 3, retry after 5 minutes"
            guard frame.dayStep == nil, frame.days == nil else { throw .eventRelative }
            return !frame.elapsed.isEmpty || isComplete
        }
        if !frame.elapsed.isEmpty || !frame.stamps.isEmpty { return !kind.isDayPart && isBehindJoint(index) }
        if isSecondInterval(index) { return true }
        if kind.isDayPart { return dayPartStartsFrame(index) }
        if kind.isDay, let starts = dayStartsFrame(index) { return starts }
        return kind.isTime && timeStartsFrame(index)
    }

    private var isComplete: Bool { frame.hasDay && frame.hasTime }

    /// "every year on March 1 and *every month* on the 1st"
    private func isSecondInterval(_ index: Int) -> Bool {
        guard case .step(let amount) = items[index].kind, amount.unit >= .day, frame.dayStep != nil else {
            return false
        }
        let hasNamedDays = frame.days != nil || frame.monthDays != nil || !frame.dates.isEmpty
        return hasNamedDays && isJoined(index)
    }

    /// "mornings at 7 and *evenings* at 6"
    private func dayPartStartsFrame(_ index: Int) -> Bool {
        guard !frame.dayParts.isEmpty, frame.hasTime, frame.hasDay || frame.dayParts.count == 1 else { return false }
        return next(after: index, { $0.isTime }, before: { $0.isDay })
    }

    /// Whether a day fragment starts a new frame, or nil if the days alone do not decide it.
    private func dayStartsFrame(_ index: Int) -> Bool? {
        let kind = items[index].kind
        if isOtherDays(kind, index) { return true }
        if isComplete { return dayFollowsCompleteFrame(index) }
        if frame.hasDay { return accepts(kind) || canMerge(kind) ? nil : isBehindJoint(index) }
        // "every hour, and *on Sundays* at 9"
        guard frame.timeStep != nil, frame.windows.isEmpty, isGapJoined(index) else { return nil }
        return next(after: index, { $0.isClock || $0.isStep && $0.isTime }, before: { $0.isDay })
    }

    private func dayFollowsCompleteFrame(_ index: Int) -> Bool {
        let kind = items[index].kind
        let hasOwnTime = next(after: index, { $0.isTime || $0.isWindow }, before: { $0.isDay && !kind.isStep })
        if accepts(kind) { return hasOwnTime && (isTimeFirst ? isGapJoined(index) : isBehindJoint(index)) }
        if hasOwnTime { return true }
        if isTimeFirst, isJoined(index) { return true }
        return isBehindJoint(index) && !canMerge(kind)
    }

    private func timeStartsFrame(_ index: Int) -> Bool {
        let kind = items[index].kind
        if case .step = kind, !frame.times.isEmpty, frame.hasDay, isGapJoined(index) { return true }
        if case .times = kind, !frame.times.isEmpty, !isRestated(index), isInOtherZone(index, than: frame.zone) {
            // "to Berlin at 8 and to Chicago at 8 Chicago time"
            let isApart = gap(before: index).contains { !reader.isJoint($0) && !reader.isWord($0, "at") }
            if frame.zone != nil || isApart { return true }
        }
        // "open the vents at 9:30 every morning and close them at 7 in the evening"
        let hasOwnPart = !frame.dayParts.isEmpty && !frame.times.isEmpty && kind.clock?.reading == .exact
        if hasOwnPart, isOtherAction(index) { return true }
        if kind.isStep, frame.timeStep != nil { return true }
        guard isComplete else { return false }
        // "every day at 2am and also at 2pm on Mondays"
        if frame.dayStep == .day, isGapJoined(index), next(after: index, { $0.isDaysOfWeek }, before: { $0.isTime }) {
            return true
        }
        return isTimeFirst && next(after: index, { $0.isDay }, before: { $0.isTime })
    }

    /// Whether the days need a schedule of their own. "every Monday and on the 1st" is two schedules, but "Friday the
    /// 13th" is one. "every night, and mail me the log on Mondays" has two actions.
    private func isOtherDays(_ kind: Fragment.Kind, _ index: Int) -> Bool {
        let gap = gap(before: index)
        let isOtherSort =
            switch kind {
            case .days: frame.monthDays != nil || !frame.dates.isEmpty
            case .monthDays, .dates: frame.days != nil
            default: false
            }
        if isOtherSort { return reader.mentions("and plus also", in: gap) }
        guard case .days = kind else { return false }
        return frame.dayStep == .day && reader.beginsAction(gap)
    }

    /// "9am ET and 5pm PT": the second time has a zone of its own.
    private func isInOtherZone(_ index: Int, than zone: String?) -> Bool {
        guard index + 1 < items.count, case .zone(let other) = items[index + 1].kind else { return false }
        return other != zone
    }

    /// Whether, after `index`, a fragment that matches `wanted` comes before any that matches `other`.
    private func next(after index: Int, _ wanted: (Fragment.Kind) -> Bool, before other: (Fragment.Kind) -> Bool)
        -> Bool
    {
        items[(index + 1)...].first { wanted($0.kind) || other($0.kind) }.map { wanted($0.kind) } ?? false
    }

    /// Whether "and", a comma or a stop joins a fragment to the one before it.
    func isJoined(_ index: Int) -> Bool {
        let before = reader.placeBefore(items[index].range.lowerBound)
        return reader.isWord(before, "and then plus also or n again") || reader.isMark(before, ",;./")
    }

    /// "open it at 17:55 on Tuesdays, *lock it* at 22:05", "… *and close them* at 7"
    func isOtherAction(_ index: Int) -> Bool {
        gap(before: index).contains {
            reader.isJoint($0) && reader.isWord($0 + 1, Verbs.all) && reader.isWord($0 + 2, "it them")
        }
    }

    /// Returns the tokens between a fragment and the previous one.
    func gap(before index: Int) -> Range<Int> {
        let start = index > 0 ? items[index - 1].range.upperBound : items[index].range.lowerBound
        return start..<max(start, items[index].range.lowerBound)
    }

    /// Whether a conjunction or a separator occurs anywhere since the previous fragment: "at 7am every day and to clean
    /// up every Saturday at 11am".
    func isGapJoined(_ index: Int) -> Bool {
        gap(before: index).contains { reader.isJoint($0) }
    }

    /// Another schedule can start only after a conjunction or a separator. Without one, two days contradict each other.
    func isBehindJoint(_ index: Int) -> Bool { isJoined(index) || isGapJoined(index) }

    /// Whether the current frame can take this day fragment without a conflict.
    private func accepts(_ kind: Fragment.Kind) -> Bool {
        let isOnce = !frame.moments.isEmpty || !frame.stamps.isEmpty
        switch kind {
        case .step(let amount): return !isOnce && (frame.dayStep == nil || frame.dayStep == amount)
        case .perUnit: return !isOnce && frame.dayStep == nil
        case .days: return frame.days == nil && !isOnce
        case .monthDays, .dates: return frame.monthDays == nil && !isOnce && frame.dates.isEmpty
        case .months: return frame.months == nil && !isOnce && frame.dates.isEmpty
        case .moments, .stamp: return !frame.hasDay
        default: return true
        }
    }

    /// Whether a second fragment of the same sort can join the first.
    private func canMerge(_ kind: Fragment.Kind) -> Bool {
        switch kind {
        case .days: frame.days != nil && frame.moments.isEmpty
        case .monthDays(let days): frame.monthDays?.scope == days.scope || days.scope == .unspecified
        case .months: frame.months != nil
        case .dates: !frame.dates.isEmpty
        case .moments: !frame.moments.isEmpty
        case .step(let amount): frame.dayStep != nil && (amount.count == 1 || frame.dayStep?.count == 1)
        default: false
        }
    }

    private func finished() throws(Refusal) -> [Frame] {
        let all = frames + [frame]
        for (before, frame) in zip(all, all.dropFirst()) where frame.isListed {
            // "daily at 8, Sundays at 10" does not say whether Sundays get both runs.
            if !frame.isReplacement, frame.isPart(of: before) {
                throw .clarify(
                    "overlapping_days",
                    "At both times on those days? Say 'and also on', or leave the days out with 'except'.")
            }
            // "that there is no standup next Monday, on Friday at 4pm"
            if !before.moments.isEmpty, !before.hasTime { throw .twoDays }
            // "every month, 3 days before the 1st"
            if !frame.moments.isEmpty, before.dayStep?.unit ?? .day > .day, before.days == nil, before.monthDays == nil
            {
                throw .onceOrRepeating
            }
        }
        return FrameSharing.shared(all)
    }
}
