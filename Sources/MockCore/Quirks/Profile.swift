import WireJSON

/// A named set of quirks. Each profile has those of the one before it.
public enum Profile: String, CaseIterable, Comparable, Sendable {
    /// The mock follows the README of the Python SDK 1.0.0.
    case documented
    /// The mock accepts what the source documents show, and warns. Where they are silent, it follows the real server.
    case lenient
    /// The mock also reproduces production's refusals and races.
    case realistic
    /// The mock has every quirk that it can imitate.
    case server

    public static func < (left: Profile, right: Profile) -> Bool {
        allCases.prefix { $0 != right }.contains(left)
    }

    package var quirks: Set<Quirk> { Self.quirksByProfile[self, default: []] }

    private static let quirksByProfile = Dictionary(
        uniqueKeysWithValues: allCases.map { profile in
            (profile, Set(Quirk.allCases.filter(profile.includes)))
        })

    private func includes(_ quirk: Quirk) -> Bool {
        guard case .from(let first) = quirk.facts.reproduced else { return false }
        return first <= self
    }
}

extension WorldOptions {
    /// The profile in effect. The documentation of API level 1.0 shows requests that production refuses.
    public var profile: Profile {
        get { chosenProfile ?? (isForTests && (assumesLevel || apiLevel != .v1_0) ? .realistic : .lenient) }
        set { chosenProfile = newValue }
    }

    /// A profile file may have said otherwise.
    package mutating func useDefaultOfTests() { isForTests = chosenSettings["forTests"] != false }

    /// The quirks that are on: those of the profile, and then the switches by name.
    var chosenQuirks: Set<Quirk> {
        quirks.reduce(into: profile.quirks) { chosen, choice in
            guard let quirk = Quirk(name: choice.key), quirk.facts.reproduced != .never else { return }
            if choice.value { chosen.insert(quirk) } else { chosen.remove(quirk) }
        }
    }
}
