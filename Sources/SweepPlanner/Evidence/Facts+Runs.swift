extension Facts {
    /// Compares a run under `variant` with the passing run.
    init(_ variant: Variant, _ run: TestRun, passing passingRun: TestRun, _ catalogue: FaultCatalogue) {
        let trace = run.trace
        let passing = passingRun.trace
        self.init(event: Event(variant))
        eventOccurred = trace.isApplied
        failure = run.failure?.kind
        violation = trace.violation
        unobserved = Set(trace.failedSelfChecks.compactMap(\.lost))
        if run.failure?.diagnosis?.rule == .originUnknown { unobserved.insert(.errorOrigin) }
        request = RequestEvidence(variant, run, passing: passingRun)?.facts ?? Request()
        webhook = Webhook(trace, passing: passing)
        lostRun = trace.lostRuns.first?.ending
        handlerFailsAnyway = passing.hasRaisingHandler || lostRun != .programmingError && !passing.lostRuns.isEmpty

        endedInLoop = trace.endsInLoop(unlike: passing)
        failedOnRequestLog = endsOnChangedRequestLog(trace, passing: passing)
        failedAfterReading = trace.calls.last.map { !$0.isFromApplication && $0.effect != .runsJobs } == true
        mayShareWorld = run.mayShareWorld == true
        hasThreadConflict = trace.hasThreadConflict == true
        hasExtraJob = trace.jobCount > passing.jobCount
        hasMoreFailedWebhooks = trace.failedWebhooks > passing.failedWebhooks
        hasWithheldWebhook = !trace.withheld.isEmpty
        lacksWebhook = trace.webhooks + trace.sinkWebhooks < passing.webhooks + passing.sinkWebhooks

        switch variant {
        case .realServer(let quirks?, _): quirkReach = QuirkReach(of: quirks, in: passing, catalogue)
        case .start(let event, _):
            let computedInvalidDate = failure == .test && run.failure?.isInvalidValue == true
            testUsedInvalidDate = computedInvalidDate || trace.rejectedClockMoves > passing.rejectedClockMoves
            seasonalSpec = event.zone == nil ? nil : trace.specAnHourApart(from: passing)
        default: break
        }
    }

    private func endsOnChangedRequestLog(_ trace: Trace, passing: Trace) -> Bool {
        guard failure == .test || failure == .command, trace.calls.last?.effect == .readsRequests else { return false }
        return switch event {
        case .otherJobs: true
        // A handler may repeat a harmless request for the second copy.
        case .repeatedWebhook, .overlappingWebhooks:
            trace.hasSameWorld(as: passing) && trace.applicationCalls.count > passing.applicationCalls.count
        default: trace.hasSameWorld(as: passing)
        }
    }
}

extension Facts.Event {
    init(_ variant: Variant) {
        self =
            switch variant {
            case .request(Variant.responseLost, _, _): .responseLost
            case .request(Variant.transient503, _, _): .unavailable
            case .request(Variant.outage, _, _): .outage
            case .request(Variant.retryAfter, _, _): .retryAfter
            case .request(Variant.taskFails, _, _), .request(Variant.taskFailsLate, _, _): .taskFails
            case .request(Variant.taskUnfinished, _, _): .taskUnfinished
            case .request(Variant.taskRepeated, _, _): .taskRepeated
            case .request(Variant.jobGone, _, _): .jobGone
            case .request(Variant.webhookEarly, _, _): .earlyWebhook
            case .request: .rareRequestFault
            case .test(.webhookTwice), .checkingRepeat: .repeatedWebhook
            case .test(.webhookOverlap): .overlappingWebhooks
            case .test(.wrongSecret): .wrongSecret
            case .test(.deliveryFails): .deliveryFails
            case .test(.newField): .newField
            case .test(.afterMidnight): .lateWebhook
            case .test(.otherJobs): .otherJobs
            case .test(.oneOtherJob), .test(.beforeMidnight), .work: .rareRunFault
            case .dependency: .dependencyFails
            case .realServer: .quirk
            case .start: .date
            case .checkingHandler(let base): Self(base)
            }
    }
}

extension Facts.Webhook {
    fileprivate init(_ trace: Trace, passing: Trace) {
        self.init(wasRepeatRefused: trace.refusedRepeat != nil)
        if let delivery = trace.chosenDelivery {
            wasAccepted = delivery.wasAccepted
            mayBeRetried = delivery.retryMax > 0
            wasRetriedAtOnce = delivery.wasRetriedAtOnce
            let waited = trace.calls.drop { !$0.isFaulted }.contains { $0.effect == .runsJobs }
            let usuallyWaits = passing.calls.drop { $0.createsDueJob != true }.contains { $0.effect == .runsJobs }
            cameBeforeTestWaited = usuallyWaits && !waited
        }
        if let (index, failed) = trace.failedDependency {
            let run = trace.handlerRuns[index]
            let usual = passing.handlerRuns.dropFirst(index).first
            wasAccepted = run.wasAccepted
            // A loop makes the same call for its next item, so only an additional call is a repetition.
            repeatedDependency = run.calls(of: failed.name) > usual?.calls(of: failed.name) ?? 0
        }
    }
}

extension Facts.QuirkReach {
    fileprivate init(of quirks: [String], in passing: Trace, _ catalogue: FaultCatalogue) {
        let calls = passing.applicationCalls
        let areWarnedOf = quirks.allSatisfy { catalogue.quirk($0)?.isReported == true }
        if calls.isEmpty, passing.webhooks == 0 {
            self = .onlyTest
        } else if !areWarnedOf || calls.contains(where: { $0.meets(quirks) }) {
            self = .application
        } else if passing.testCalls.contains(where: { $0.meets(quirks) }) || !calls.contains(where: \.isWrite) {
            // Either the test's own calls trigger the quirk, or it affects jobs that the application did not create.
            self = .onlyTest
        } else {
            let sinkHasRetries = passing.sinkWebhooks > passing.runs.count
            self = passing.failedWebhooks > 0 || passing.setsFaults || sinkHasRetries ? .stagedFailures : .application
        }
    }
}
