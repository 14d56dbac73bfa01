import Testing

@testable import SweepPlanner

/// For each rule, facts on which it gives the verdict, and the nearest facts on which it does not apply.
@Suite struct RuleTests {
    struct Case: CustomTestStringConvertible {
        typealias Change = (inout Facts) -> Void

        let rule: Rule
        let outcome: VariantResult.Outcome
        var facts: Facts
        var counterexample: Facts

        var testDescription: String { rule.name }

        /// The facts begin as those of a failed assertion. By default the counterexample lacks what `when` adds.
        init(
            _ rule: Rule, _ event: Facts.Event, _ outcome: VariantResult.Outcome, when: Change = { _ in },
            unless: Change? = nil
        ) {
            self.rule = rule
            self.outcome = outcome
            facts = Facts(event: event, failure: .test, control: event == .quirk ? .fails : .passes)
            facts.request.lookedAtTask = true
            facts.request.gaveUp = event == .outage
            facts.webhook = .init(wasAccepted: true, mayBeRetried: true, wasRetriedAtOnce: true)
            counterexample = facts
            when(&facts)
            guard let unless else { return }
            counterexample = facts
            unless(&counterexample)
        }

        /// For a rule that takes whatever is left of its event.
        init(_ rule: Rule, _ event: Facts.Event, _ outcome: VariantResult.Outcome, not other: Facts.Event) {
            self.init(rule, event, outcome, unless: { $0.event = other })
        }
    }

    static let general: [Case] = [
        Case(.failedBeforeEvent, .unavailable, .flaky) { $0.eventOccurred = false },
        Case(.eventNotReached, .unavailable, .notReached) { ($0.eventOccurred, $0.failure) = (false, nil) },
        Case(.testPassed, .unavailable, .passed) { $0.failure = nil },
        Case(.webhookWithheld, .date, .withheld) {
            ($0.hasWithheldWebhook, $0.failure) = (true, nil)
        } unless: {
            $0.failure = .test
        },
        Case(.webhookWithheld, .taskFails, .withheld) { ($0.hasWithheldWebhook, $0.lacksWebhook) = (true, true) },
        Case(.endlessLoop, .taskFails, .finding) {
            ($0.failure, $0.endedInLoop) = (.timeout, true)
        } unless: {
            $0.event = .outage
        },
        Case(.timeLimit, .unavailable, .risk) { $0.failure = .timeout },
        Case(.assertsOnRequestLog, .unavailable, .countsRequests) { $0.failedOnRequestLog = true },
        Case(.rareFault, .rareRunFault, .risk, not: .deliveryFails),
    ]

    static let requests: [Case] = [
        Case(.retriedTooSoon, .retryAfter, .risk) { ($0.violation, $0.failure) = ("no pause", nil) },
        Case(.judgedByAnotherVariant, .retryAfter, .passed, not: .unavailable),
        Case(.extraJobUnnoticed, .responseLost, .unnoticed) {
            ($0.hasExtraJob, $0.failure) = (true, nil)
        } unless: {
            $0.event = .taskRepeated
        },
        Case(.duplicateCreated, .responseLost, .finding) { $0.request = .init(signal: .error, leftDuplicate: true) },
        Case(.duplicateCreated, .rareRequestFault, .risk) { $0.request.leftDuplicate = true },
        Case(.retryRejected, .responseLost, .finding) {
            $0.request = .init(signal: .error, retryStatus: 404)
        } unless: {
            $0.request.retryStatus = 204
        },
        Case(.blindRetry, .responseLost, .finding) {
            $0.request.keptBothResults = true
        } unless: {
            $0.event = .unavailable
        },
        Case(.reportRepeated, .responseLost, .risk) {
            $0.request.resentSameRows = true
        } unless: {
            $0.request.retryStatus = 200
        },
        Case(.retryNoticed, .unavailable, .risk) {
            $0.request.retryStatus = 200
        } unless: {
            $0.request.retryStatus = 503
        },
        Case(.outageSurvived, .outage, .risk) { $0.request.gaveUp = false },
        Case(.deleteAbandoned, .outage, .risk) { $0.request.method = "DELETE" },
        Case(.outageHidden, .outage, .finding, not: .unavailable),
        Case(.taskRanTwice, .taskRepeated, .risk, not: .taskFails),
        Case(.taskReadAgain, .taskUnfinished, .risk) { $0.request.retryStatus = 200 },
        Case(.taskStatePassedOn, .taskUnfinished, .risk) {
            $0.request.onlyPassesTaskOn = true
        } unless: {
            $0.request.signal = .crash
        },
        Case(.taskReadOnce, .taskUnfinished, .finding, not: .taskFails),
        Case(.failedTaskCrashes, .taskFails, .finding) {
            $0.request.signal = .crash
        } unless: {
            $0.request.signal = .error
        },
        Case(.taskNeverRead, .taskFails, .finding) { $0.request = .init(signal: .changed, lookedAtTask: false) },
        Case(.webhookRetryIgnored, .unavailable, .finding) {
            $0.request = .init(failedItsWebhook: true, wasLeftOutOfRetry: true)
        } unless: {
            $0.request.wasLeftOutOfRetry = false
        },
        Case(.reportedToScheduler, .unavailable, .reported) { $0.request.failedItsWebhook = true },
        Case(.errorHandlingFailed, .unavailable, .finding) {
            ($0.failure, $0.request.signal) = (.errorHandler, .crash)
        },
        Case(.errorBecameCrash, .unavailable, .risk) { $0.request.signal = .crash },
        Case(.processCrashed, .taskFails, .risk) { ($0.failure, $0.request.signal) = (.signal, .error) },
        Case(.errorBecameNotFound, .unavailable, .finding) {
            $0.request = .init(method: "GET", signal: .notFound)
        } unless: {
            $0.request.method = "PUT"
        },
        Case(.deletedBeforeCreating, .unavailable, .risk) {
            $0.request = .init(signal: .error, deletedJobFirst: true)
        } unless: {
            $0.request.deletedJobFirst = false
        },
        Case(.writeBecameRead, .rareRequestFault, .risk) {
            ($0.request.signal, $0.request.becameRead, $0.request.isSignalInferred) = (.error, true, true)
        } unless: {
            $0.request.isSignalInferred = false
        },
        Case(.errorReported, .unavailable, .reported) {
            $0.request.signal = .error
        } unless: {
            $0.request.signal = .changed
        },
        Case(.resultChanged, .unavailable, .risk) { $0.request.signal = .changed },
        Case(.worldMayBeShared, .unavailable, .risk) { $0.mayShareWorld = true },
        Case(.failureTimeUnknown, .unavailable, .risk) { $0.request.mayFollowFailure = true },
        Case(.errorHidden, .unavailable, .finding, not: .jobGone),
        Case(.errorHidden, .rareRequestFault, .risk, not: .jobGone),
        Case(.goneJobNotHandled, .jobGone, .risk) {
            $0.request.signal = .error
        } unless: {
            $0.event = .unavailable
        },
    ]

    static let webhooks: [Case] = [
        Case(.forgeryAccepted, .wrongSecret, .finding) { ($0.violation, $0.failure) = ("accepted", nil) },
        Case(.forgeryNoticed, .wrongSecret, .risk, not: .repeatedWebhook),
        Case(.threadConflict, .overlappingWebhooks, .risk) {
            $0.hasThreadConflict = true
        } unless: {
            $0.event = .repeatedWebhook
        },
        Case(.repeatRefused, .repeatedWebhook, .risk) {
            ($0.failure, $0.webhook.wasRepeatRefused, $0.hasMoreFailedWebhooks) = (nil, true, true)
        } unless: {
            $0.hasMoreFailedWebhooks = false
        },
        Case(.notIdempotent, .repeatedWebhook, .finding, not: .taskRepeated),
        Case(.newFieldRefused, .newField, .risk) {
            ($0.violation, $0.hasMoreFailedWebhooks) = ("refused", true)
        } unless: {
            $0.hasMoreFailedWebhooks = false
        },
        Case(.newFieldNoticed, .newField, .passed, not: .repeatedWebhook),
        Case(.retryNotAwaited, .earlyWebhook, .tiedToTiming) {
            $0.webhook.wasAccepted = false
        } unless: {
            $0.webhook.mayBeRetried = false
        },
        Case(.arrivedBeforeTestWaited, .earlyWebhook, .tiedToTiming) {
            $0.webhook.cameBeforeTestWaited = true
        } unless: {
            $0.failure = .application
        },
        Case(.earlyWebhookMishandled, .earlyWebhook, .finding, not: .lateWebhook),
        Case(.failsWhenMerelyLate, .lateWebhook, .tiedToTiming) { $0.control = .fails },
        Case(.wrongAfterMidnight, .lateWebhook, .risk, not: .earlyWebhook),
        Case(.runLost, .deliveryFails, .risk) { $0.webhook.mayBeRetried = false },
        Case(.retryIsLate, .deliveryFails, .tiedToTiming) { $0.webhook.wasRetriedAtOnce = false },
        Case(.retryIsLate, .deliveryFails, .tiedToTiming) { $0.failedAfterReading = true },
        Case(.retryMishandled, .deliveryFails, .finding, not: .rareRunFault),
        Case(.dependencyFailureReported, .dependencyFails, .reported) { $0.webhook.wasAccepted = false },
        Case(.dependencyCallRepeated, .dependencyFails, .tiedToTiming) { $0.webhook.repeatedDependency = true },
        Case(.failureAcknowledged, .dependencyFails, .finding, not: .deliveryFails),
    ]

    static let worlds: [Case] = [
        Case(.deletedOtherJobs, .otherJobs, .risk) {
            ($0.violation, $0.failure) = ("deleted", nil)
        } unless: {
            $0.violation = nil
        },
        Case(.failsWithOneOtherJob, .otherJobs, .risk) { $0.control = .fails },
        Case(.firstPageOnly, .otherJobs, .finding, not: .quirk),
        Case(.onlyTestMeetsQuirk, .quirk, .risk) { $0.quirkReach = .onlyTest },
        Case(.passesWhenTestIsSpared, .quirk, .risk) { $0.control = .passes },
        Case(.quirkMeetsStagedFailure, .quirk, .risk) { $0.quirkReach = .stagedFailures },
        Case(.reliesOnDocumentation, .quirk, .finding, not: .date),
        Case(.seasonalSpecUnnoticed, .date, .unnoticed) {
            ($0.seasonalSpec, $0.failure) = (("7", "8"), nil)
        } unless: {
            $0.failure = .test
        },
        Case(.seasonalSpecInDatedTest, .date, .unnoticed) {
            ($0.seasonalSpec, $0.control) = (("7", "8"), .fails)
        } unless: {
            $0.control = .passes
        },
        Case(.testUsedInvalidDate, .date, .tiedToDates) { $0.testUsedInvalidDate = true },
        Case(.failsOnNeutralDate, .date, .tiedToDates) { $0.control = .fails },
        Case(.periodHasOtherRuns, .date, .tiedToDates) { $0.control = .differsOnlyInPeriod },
        Case(.calendarBug, .date, .finding, not: .quirk),
    ]

    static let handlers: [Case] = [
        Case(.handlerFailsAnyway, .unavailable, .passed) {
            ($0.lostRun, $0.handlerFailsAnyway) = (.programmingError, true)
        },
        Case(.handlerFailsOnNeutralDate, .date, .tiedToDates) {
            ($0.lostRun, $0.control) = (.programmingError, .fails)
        },
        Case(.handlerAccident, .unavailable, .finding) {
            $0.lostRun = .programmingError
        } unless: {
            $0.lostRun = .otherError(nil)
        },
        Case(.handlerRaised, .unavailable, .risk) { $0.lostRun = .otherError(nil) },
        Case(.handlerRefused, .unavailable, .risk) { $0.lostRun = .errorStatus },
    ]

    static let all = [general, requests, webhooks, worlds, handlers].flatMap(\.self)

    @Test(arguments: all)
    func aRuleDecidesItsCaseAndNotItsCounterexample(_ row: Case) {
        let rules = row.facts.lostRun == nil ? Rule.precedence : Rule.handlerPrecedence
        let verdict = rules.verdict(on: row.facts) { .passes }
        #expect(verdict?.rule == row.rule.name)
        #expect(verdict?.outcome == row.outcome)
        #expect(row.rule.verdict(on: row.counterexample) == nil)
    }

    @Test(arguments: all.filter { $0.facts.event != .rareRequestFault })
    func theManualGivesARulesOutcome(_ row: Case) { #expect(row.rule.outcome == row.outcome) }

    @Test(arguments: [
        (FailedSelfCheck.Observation.callers, "duplicate-created", "not-idempotent"),
        (.callers, "first-page-only", "calendar-bug"), (.callers, "relies-on-documentation", "test-passed"),
        (.returns, "error-hidden", "duplicate-created"), (.returns, "error-reported", "retry-rejected"),
        (.returns, "task-read-once", "failure-acknowledged"), (.errorOrigin, "calendar-bug", "not-idempotent"),
        (.errorOrigin, "error-reported", "duplicate-created"), (.firstFailure, "error-hidden", "error-reported"),
        (.threads, "early-webhook-mishandled", "forgery-accepted"),
    ])
    func onlyAVerdictThatNeedsALostFactBecomesARisk(
        _ lost: FailedSelfCheck.Observation, _ needs: String, _ doesNotNeed: String
    ) throws {
        let rules = try [needs, doesNotNeed].map { name in
            var facts = try #require(Self.all.first { $0.rule.name == name }).facts
            facts.unobserved = [lost]
            return Rule.precedence.verdict(on: facts) { .passes }?.rule
        }
        #expect(rules == ["self-check-failed", doesNotNeed])
    }

    @Test func aCrashAfterAFailedTaskDoesNotShowWhatTheApplicationMadeOfIt() throws {
        let facts = try #require(Self.all.first { $0.rule.name == "failed-task-crashes" }).facts
        #expect(
            Rule.failedTaskCrashes.verdict(on: facts)?.reason == "the application crashed after the task had failed")
    }

    @Test func everyRuleHasACaseAndANameOfItsOwn() {
        let listed = (Rule.precedence + Rule.handlerPrecedence).map(\.name)
        #expect(listed.sorted() == Set(Self.all.map(\.rule.name)).sorted())
    }

    @Test(arguments: Facts.Event.allCases)
    func aFailureGetsAVerdictUnderEveryEvent(_ event: Facts.Event) {
        #expect(Rule.precedence.verdict(on: Facts(event: event, failure: .test)) { .passes } != nil)
    }

    @Test(arguments: Facts.Event.allCases)
    func aPassingTestCostsNoControlRun(_ event: Facts.Event) throws {
        let verdict = try Rule.precedence.verdict(on: Facts(event: event)) { throw SweepError("a control was run") }
        #expect(verdict?.outcome == .passed)
    }
}
