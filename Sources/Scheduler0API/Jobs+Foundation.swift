import CivilTime

#if canImport(FoundationEssentials)
    public import FoundationEssentials
#else
    public import Foundation
#endif

// These overloads are disfavoured, so that a call without dates is not ambiguous. An unknown name of a time zone is
// sent as it is, for the server to reject.

extension JobCreate {
    /// Writes the dates with the offset of the job's time zone, so that the real server reads them correctly.
    @_disfavoredOverload
    public init(
        projectID: Int64, timezone: String, executorID: Int64? = nil, spec: String? = nil, data: String? = nil,
        startDate: Date? = nil, endDate: Date? = nil, timezoneOffset: Int64? = nil, retryMax: Int64? = nil,
        status: JobStatus? = nil, createdBy: String? = nil
    ) {
        let zone = Zone(identifier: timezone) ?? .utc
        self.init(
            projectID: projectID, timezone: timezone, executorID: executorID, spec: spec, data: data,
            startDate: startDate.map { Timestamp($0, in: zone) }, endDate: endDate.map { Timestamp($0, in: zone) },
            timezoneOffset: timezoneOffset, retryMax: retryMax, status: status, createdBy: createdBy)
    }

    /// The time zone needs an IANA name. A server rejects one that was made from an offset.
    @_disfavoredOverload
    public init(
        projectID: Int64, timezone: TimeZone, executorID: Int64? = nil, spec: String? = nil, data: String? = nil,
        startDate: Date? = nil, endDate: Date? = nil, timezoneOffset: Int64? = nil, retryMax: Int64? = nil,
        status: JobStatus? = nil, createdBy: String? = nil
    ) {
        self.init(
            projectID: projectID, timezone: timezone.identifier, executorID: executorID, spec: spec, data: data,
            startDate: startDate, endDate: endDate, timezoneOffset: timezoneOffset, retryMax: retryMax, status: status,
            createdBy: createdBy)
    }
}

extension JobUpdate {
    /// Writes the dates with the offset of the job's time zone, so that the real server reads them correctly.
    @_disfavoredOverload
    public init(
        modifiedBy: String, projectID: Int64? = nil, timezone: String, executorID: Int64? = nil, spec: String? = nil,
        data: String? = nil, startDate: Date? = nil, endDate: Date? = nil, timezoneOffset: Int64? = nil,
        retryMax: Int64? = nil, status: JobStatus? = nil
    ) {
        let zone = Zone(identifier: timezone) ?? .utc
        self.init(
            modifiedBy: modifiedBy, projectID: projectID, timezone: timezone, executorID: executorID, spec: spec,
            data: data, startDate: startDate.map { Timestamp($0, in: zone) },
            endDate: endDate.map { Timestamp($0, in: zone) }, timezoneOffset: timezoneOffset, retryMax: retryMax,
            status: status)
    }

    /// The time zone needs an IANA name. A server rejects one that was made from an offset.
    @_disfavoredOverload
    public init(
        modifiedBy: String, projectID: Int64? = nil, timezone: TimeZone, executorID: Int64? = nil, spec: String? = nil,
        data: String? = nil, startDate: Date? = nil, endDate: Date? = nil, timezoneOffset: Int64? = nil,
        retryMax: Int64? = nil, status: JobStatus? = nil
    ) {
        self.init(
            modifiedBy: modifiedBy, projectID: projectID, timezone: timezone.identifier, executorID: executorID,
            spec: spec, data: data, startDate: startDate, endDate: endDate, timezoneOffset: timezoneOffset,
            retryMax: retryMax, status: status)
    }
}
