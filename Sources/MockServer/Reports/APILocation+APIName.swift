package import ContractReport
package import MockCore

extension APILocation {
    /// Where to look for `api` in a server's traffic.
    ///
    /// - Parameter chosenPrefix: The prefix that the user has stated for the API whose prefix can be chosen.
    package init(of api: APIName, chosenPrefix: String? = nil) {
        self.init()
        otherPrefixes = APIName.allCases.filter { $0 != api }.map(\.pathPrefix)
        allowsUnusedBodies = api.allowsUnusedBodies
        if api.hasMovablePrefix {
            (movablePrefix, actualPrefix) = (api.pathPrefix, chosenPrefix)
        } else if let chosenPrefix {
            otherPrefixes.append(chosenPrefix)
        }
    }
}
