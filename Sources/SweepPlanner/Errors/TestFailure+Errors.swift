extension TestFailure {
    /// Classifies the error that has ended a test.
    init(ofTest error: RaisedError) {
        let diagnosis = Diagnosis(error)
        let kind = Kind(of: error, diagnosis.rule)
        self.init(kind: kind, message: error.message, location: error.stack.last?.location)
        self.diagnosis = diagnosis
        isCrash = kind != .test && diagnosis.rule.isCrashOfCall
        // Only a library's ValueError counts. Tests use `(job,) = jobs` and `raise ValueError` as assertions.
        isInvalidValue = error.types.first == "builtins.ValueError" && error.origin == .call
    }

    /// Classifies a handler's error. It can count as a crash only with the status 500, because any other status shows
    /// that the application has handled the error.
    package init(ofHandler error: RaisedError, hasStatus500: Bool) {
        self.init(kind: .application, message: error.message, location: error.stack.last?.location)
        diagnosis = Diagnosis(error)
        isCrash = hasStatus500 && diagnosis?.rule.isCrashOfHandler == true
    }
}

extension TestFailure.Diagnosis {
    fileprivate init(_ error: RaisedError) {
        self.init(rule: ErrorRule(error), lines: error.applicationLines, isFailedLookup: error.isAmong(.failedLookup))
    }
}

extension TestFailure.Kind {
    fileprivate init(of error: RaisedError, _ rule: ErrorRule) {
        guard let last = error.stack.last, !last.isTestCode, !error.isAmong(.assertion) else {
            self = .test
            return
        }
        if rule.isCrashOfCall {
            self = error.isWhileHandling == true && error.isAmong(.misuse) ? .errorHandler : .application
        } else {
            // A frame without a role was classified by its file name alone, so it may be a test helper that throws to
            // fail an assertion. The failure then counts as the test's.
            self = last.role == nil ? .test : .application
        }
    }
}
