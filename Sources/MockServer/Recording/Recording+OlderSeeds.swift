import MockCore
import WireJSON

extension Recording {
    /// Before revision 2, `null` in a seed with `extends` removed the quickstart row's value. Any later response can
    /// depend on that value, so the seed is written out as it was read then, and the whole recording is still compared.
    mutating func upgradeSeeds(ofRevision revision: Int) {
        guard revision < 2 else { return }
        if case .document(let seed, let name) = options.seed, let whole = Self.writtenOut(seed) {
            options.seed = .document(whole, name: name)
        }
        for (index, step) in steps.enumerated() where step.action.loadsSeed {
            guard case .request(let target, var request) = step.action,
                let whole = (try? JSON.parse(request.body)).flatMap(Self.writtenOut)
            else { continue }
            request.body = whole.serialized()
            steps[index].action = .request(target, request)
        }
    }

    private static func writtenOut(_ seed: JSON) -> JSON? {
        guard seed["extends"] == "quickstart", let fields = seed.objectValue else { return nil }
        let own = JSONObject(fields.filter { $0.key != "extends" })
        return (try? BuiltInRows(nullRemovesField: true).addingQuickstart(to: own)).map(JSON.object)
    }
}
