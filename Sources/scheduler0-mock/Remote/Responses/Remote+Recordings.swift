import WireJSON

extension Remote {
    /// The response of `GET recording`.
    struct RecordingSummary: ResponseValue {
        let json: JSON
        let stepCount: Int64
        /// Why the recording is incomplete, if it is.
        let incomplete: String?
        let start: RecordingStart?

        init(from field: ResponseField) throws {
            json = field.json
            stepCount = try field.required("stepCount")
            incomplete = try field.optional("incomplete")
            start = try field.optional("start")
        }
    }

    struct RecordingStart: ResponseValue {
        let omittedSteps: Int64?

        init(from field: ResponseField) throws {
            omittedSteps = try field.optional("omittedSteps")
        }
    }

    struct RecordedStep: ResponseValue {
        let at: String
        let kind: String
        let variant: String?
        let request: RecordedRequest?
        let response: RecordedResponse?

        init(from field: ResponseField) throws {
            at = try field.required("at")
            kind = try field.required("kind")
            variant = try field.optional("variant")
            request = try field.optional("request")
            response = try field.optional("response")
        }
    }

    /// A webhook has a URL, and any other request a method and a path.
    struct RecordedRequest: ResponseValue {
        let url: String?
        let method: String?
        let path: String?
        /// Each parameter is an object with one field.
        let query: [JSON]

        init(from field: ResponseField) throws {
            url = try field.optional("url")
            method = try field.optional("method")
            path = try field.optional("path")
            query = try field.optional("query") ?? []
        }
    }

    struct RecordedResponse: ResponseValue {
        let status: Int64?
        let error: String?
        let fault: String?

        init(from field: ResponseField) throws {
            status = try field.optional("status")
            error = try field.optional("error")
            fault = try field.optional("fault")
        }
    }
}
