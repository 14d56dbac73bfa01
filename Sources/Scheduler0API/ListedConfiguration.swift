/// A row of the list that `POST /prompt` returns at API level 1.0. One JSON object holds the fields of both a job
/// configuration and its provider's result.
struct ListedConfiguration: Codable {
    var configuration: JobConfiguration

    init(_ configuration: JobConfiguration) { self.configuration = configuration }

    init(from decoder: any Decoder) throws {
        configuration = try JobConfiguration(from: decoder)
        // A server may send the configuration alone.
        let result = try? ProviderResult(from: decoder)
        if result != ProviderResult() { configuration.origin.result = result }
    }

    func encode(to encoder: any Encoder) throws {
        try configuration.encode(to: encoder)
        try configuration.providerResult?.encode(to: encoder)
    }
}

extension JobConfiguration {
    /// The provider, model and token counts at API level 1.0. At level 1.2 they are in ``PromptResult/providers``.
    public var providerResult: ProviderResult? { origin.result }

    /// Holds a configuration's provider result. All origins are equal, so that the result does not affect whether two
    /// configurations are equal.
    struct Origin: Hashable {
        var result: ProviderResult?

        static func == (_: Self, _: Self) -> Bool { true }
        func hash(into _: inout Hasher) {}
    }
}
