// These names keep code that was written for earlier releases compiling. See docs/upgrading.md.

@available(*, deprecated, renamed: "SendTimeRequest.Message")
public typealias SendTimeMessage = SendTimeRequest.Message

extension SendTimeRequest {
    @available(*, deprecated, message: "use init(recipients:sender:), then set message, options and constraints")
    @_disfavoredOverload
    public init(
        recipients: [SendTimeParty], sender: SendTimeParty? = nil, message: SendTimeMessage? = nil,
        referenceTime: Timestamp? = nil, earliestSendAt: Timestamp? = nil, latestSendAt: Timestamp? = nil,
        candidateIntervalMinutes: Int64? = nil, suggestionCount: Int64? = nil, searchHorizonDays: Int64? = nil
    ) {
        self.init(recipients: recipients, sender: sender)
        self.message = message ?? Message()
        options.referenceTime = referenceTime
        constraints.earliestSendAt = earliestSendAt
        constraints.latestSendAt = latestSendAt
        options.candidateIntervalMinutes = candidateIntervalMinutes
        options.suggestionCount = suggestionCount
        options.searchHorizonDays = searchHorizonDays
    }

    @available(*, deprecated, message: "use options.referenceTime")
    public var referenceTime: Timestamp? {
        get { options.referenceTime }
        set { options.referenceTime = newValue }
    }

    @available(*, deprecated, message: "use constraints.earliestSendAt")
    public var earliestSendAt: Timestamp? {
        get { constraints.earliestSendAt }
        set { constraints.earliestSendAt = newValue }
    }

    @available(*, deprecated, message: "use constraints.latestSendAt")
    public var latestSendAt: Timestamp? {
        get { constraints.latestSendAt }
        set { constraints.latestSendAt = newValue }
    }

    @available(*, deprecated, message: "use options.candidateIntervalMinutes")
    public var candidateIntervalMinutes: Int64? {
        get { options.candidateIntervalMinutes }
        set { options.candidateIntervalMinutes = newValue }
    }

    @available(*, deprecated, message: "use options.suggestionCount")
    public var suggestionCount: Int64? {
        get { options.suggestionCount }
        set { options.suggestionCount = newValue }
    }

    @available(*, deprecated, message: "use options.searchHorizonDays")
    public var searchHorizonDays: Int64? {
        get { options.searchHorizonDays }
        set { options.searchHorizonDays = newValue }
    }
}

extension SendTimeParty {
    /// This overload keeps code that refers to `SendTimeParty.init(timezone:id:)` by name compiling.
    public init(timezone: String, id: String?) { self.init(timezone: timezone, id: id, role: nil) }
}
