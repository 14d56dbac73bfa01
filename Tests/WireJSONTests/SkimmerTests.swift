import Testing
import WireJSON

/// A long text is taken apart without being built; what comes out is what the parser makes of the whole.
@Suite struct SkimmerTests {
    private func skimmed(_ text: String) throws -> JSON? {
        try Array(text.utf8).withUnsafeBytes { bytes in
            guard let members = try JSONSkimmer.members(of: bytes) else { return nil }
            var object = JSONObject()
            for (key, place) in members {
                var elements: [JSON] = []
                let isList = try JSONSkimmer.elements(of: bytes, in: place) {
                    elements.append(try JSONSkimmer.value(of: bytes, in: $0))
                }
                object[key] = isList ? .array(elements) : try JSONSkimmer.value(of: bytes, in: place)
            }
            return .object(object)
        }
    }

    @Test(arguments: [
        "{}", " { } ", #"{"a":1}"#, #"{"a":[],"b":[ ],"c":{}}"#, #"{"a":[1,"x, ]}\"",{"b":[1,[2]]},null , true]}"#,
        #"{"a\"b":"\\","c":-1.5e3 }"#, #"{ "a" : [ [ ] , { } ] , "ü" : "é{" }"#,
    ])
    func theSkimmerAgreesWithTheParser(_ text: String) throws {
        #expect(try skimmed(text) == JSON.parse(text))
    }

    @Test(arguments: [
        "{", #"{"a"}"#, #"{"a":}"#, #"{"a":1,}"#, #"{"a":[1,]}"#, #"{"a":[1 2]}"#, #"{"a":1}x"#, #"{"a":"x}"#,
        #"{a:1}"#,
        #"{"a":[1}"#, #"{"a":{"b":1]}"#, #"{"a":tru}"#, #"{"a" 1}"#, #"{"a":[,]}"#, #"{1:2}"#, #"{"a":1 "b":2}"#,
    ])
    func invalidJSONIsRejected(_ text: String) {
        #expect(throws: JSONError.self) { try skimmed(text) }
    }

    @Test(arguments: ["[]", "1", "\"a\"", ""]) func onlyAnObjectHasFields(_ text: String) throws {
        #expect(try skimmed(text) == nil)
    }
}
