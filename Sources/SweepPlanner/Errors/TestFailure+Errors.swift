extension TestFailure {
    /// Classifies the error that has ended a test.
    init(ofTest error: RaisedError) {
        let diagnosis = Diagnosis(error), kind = Kind(of: error, diagnosis.rule)
        self.init(kind: kind, message: error.message, location: error.frames.last?.location)
        self.diagnosis = diagnosis
        isCrash = kind != .test && diagnosis.rule.isCrashOfCall
        // A ValueError from `(job,) = jobs` or from `raise` is a way to assert.
        isInvalidValue = error.types.first == "builtins.ValueError" && error.origin == .call
    }

    /// Classifies a handler's error. One that the application has mapped to a status of its choice is no crash.
    package init(ofHandler error: RaisedError, hasStatus500: Bool) {
        self.init(kind: .application, message: error.message, location: error.frames.last?.location)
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
        guard let last = error.frames.last, !last.isTestCode, !error.isAmong(.assertion) else {
            self = .test
            return
        }
        if rule.isCrashOfCall {
            self = error.isWhileHandling == true && error.isAmong(.misuse) ? .errorHandler : .application
        } else {
            // Where only the file's name is known, a function that throws on purpose may be a helper that asserts.
            self = last.role == nil ? .test : .application
        }
    }
}
