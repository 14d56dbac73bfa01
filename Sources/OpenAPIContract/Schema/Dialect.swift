/// The two schema languages OpenAPI documents are written in.
public enum Dialect: Hashable, Sendable {
    /// The Schema Object of OpenAPI 3.0. It has `nullable` and a Boolean `exclusiveMinimum`, and ignores siblings of
    /// `$ref`.
    case openAPI30
    /// JSON Schema draft 2020-12, as OpenAPI 3.1 uses it.
    case jsonSchema202012
}
