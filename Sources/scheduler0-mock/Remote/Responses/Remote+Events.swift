import WireJSON

extension Remote {
    /// A row of the request log or the delivery log, decoded only as far as is needed to put rows in order.
    struct LogRow: ResponseValue {
        let id: Int64
        let at: Time
        let field: ResponseField

        init(from field: ResponseField) throws {
            id = try field.required("id")
            at = try field.required("at")
            self.field = field
        }
    }

    /// A row of the request log.
    struct Request: ResponseValue {
        let at: Time
        let method: String
        let path: String
        let query: String
        /// This is nil if the request got no response.
        let status: Int64?
        let fault: String?
        let hint: String?
        let violations: [Remark]
        let ignored: [Remark]

        init(from field: ResponseField) throws {
            at = try field.required("at")
            method = try field.required("method")
            path = try field.required("path")
            query = try field.required("query")
            status = try field.optional("status")
            fault = try field.optional("fault")
            hint = try field.optional("hint")
            violations = try field.required("violations")
            ignored = try field.optional("ignored") ?? []
        }
    }

    struct Remark: ResponseValue {
        let sentence: String

        init(from field: ResponseField) throws {
            sentence = try field.required("sentence")
        }
    }

    struct FailureEvent: ResponseValue {
        let at: Time
        let jobID: JobID
        let reason: String
        let count: Int64

        init(from field: ResponseField) throws {
            at = try field.required("at")
            jobID = try field.required("jobId")
            reason = try field.required("reason")
            count = try field.required("count")
        }
    }

    struct DifferenceEvent: ResponseValue {
        let name: String
        let count: Int64
        let sentence: String
        let advice: String

        init(from field: ResponseField) throws {
            name = try field.required("name")
            count = try field.required("count")
            sentence = try field.required("sentence")
            advice = try field.required("instead")
        }
    }
}
