/// Turns a `DecodingError` into a message that says what is wrong with the response.
enum DecodingWords {
    static func message(for error: any Error) -> String {
        guard let error = error as? DecodingError else { return "\(error)" }
        return switch error {
        case .typeMismatch(let type, let context): "\(place(context)) is not of type \(type)"
        case .valueNotFound(let type, let context): "\(place(context)) is null; expected \(type)"
        case .keyNotFound(let key, let context): "\(place(context)) has no \(key.stringValue)"
        case .dataCorrupted(let context):
            context.codingPath.isEmpty ? "it is not JSON" : "\(place(context)): \(context.debugDescription)"
        @unknown default: "\(error)"
        }
    }

    /// Returns the error's location as a JSON pointer, or "the response" for the top level.
    private static func place(_ context: DecodingError.Context) -> String {
        let path = context.codingPath.map { $0.intValue.map(String.init) ?? $0.stringValue }
        return path.isEmpty ? "the response" : "/" + path.joined(separator: "/")
    }
}
