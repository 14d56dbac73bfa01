import ContractReport
import HTTPSyntax
import OpenAPIContract
import Scheduler0Client
import WireJSON

/// The forms other than the envelope that the user's document gives to errors, such as `application/problem+json`.
///
/// Such a response is the server's own and not a gateway's. It is validated as it came, and scenarios get it in the
/// envelope.
struct ErrorForms: Sendable {
    private let forms: [MediaType]

    init(_ document: OpenAPIDocument) {
        let errors = document.operations.flatMap { operation in
            [400, 401, 403, 404, 422].compactMap(operation.response).flatMap(\.content)
        }
        forms = errors.filter { form in
            guard form.name.isJSON else { return false }
            let fields = form.schema.map { SchemaOutline($0, depth: 1).fields } ?? [:]
            return fields["success"] == nil && (form.name.subtype != "json" || !fields.isEmpty)
        }
    }

    func include(_ response: TransportResponse) -> Bool {
        // Only a gateway returns 502 and 504.
        guard !forms.isEmpty, response.status >= 400, ![502, 504].contains(response.status),
            let body = try? JSON.parse(response.body), body.objectValue != nil, body["success"] == nil
        else { return false }
        let name = MediaTypeName(response.header("Content-Type") ?? "")
        return forms.contains { $0.name == name && (name.subtype != "json" || $0.schema?.isValid(body) == true) }
    }

    /// The response as a scenario reads it.
    func inEnvelope(_ response: TransportResponse) -> TransportResponse {
        guard include(response), let body = try? JSON.parse(response.body) else { return response }
        var response = response
        response.body = body.asErrorEnvelope.serialized()
        return response
    }
}

extension RecordedExchange {
    /// The response's body as a scenario reads it.
    var envelope: JSON? {
        let body = try? JSON.parse(responseBody.bytes)
        return isDocumentedError ? body?.asErrorEnvelope : body
    }
}

extension JSON {
    /// The document does not say which field has the message, so all are joined.
    fileprivate var asErrorEnvelope: JSON {
        let values = (objectValue?.members ?? []).map { $0.value.stringValue ?? $0.value.text }
        return ["data": .string(values.joined(separator: "; ")), "success": false]
    }
}
