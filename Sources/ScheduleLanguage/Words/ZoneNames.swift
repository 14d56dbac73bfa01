internal import CivilTime

/// Which zone people mean by a city, an abbreviation or an IANA name.
enum ZoneNames {
    /// Returns the IANA spelling of a lower-case "area/place" name, or nil if there is no such zone.
    static func identifier(spelledLike text: String) -> String? {
        var name = text
        while let last = name.last, "-+_/".contains(last) { name.removeLast() }
        return name.contains("/") ? identifiers[name] : nil
    }

    /// Returns the zone of a place such as "london" or "new york".
    static func place(_ words: String) -> String? { places[words] ?? cities[words.replacing(" ", with: "_")] }

    /// The areas, countries and cities that the names of zones are made of: "europe", "brazil", "edmonton".
    static let parts = Set(identifiers.keys.flatMap { $0.split(separator: "/").map(String.init) })

    /// Whether some zone with `part` in its name, such as "canada", has the same UTC offsets as `identifier` in January
    /// and July.
    static func region(_ part: String, has identifier: String) -> Bool {
        func offsets(_ identifier: String) -> [Int]? {
            Zone(identifier: identifier).map { zone in januaryAndJuly.map { zone.offsetSeconds(at: $0) } }
        }
        guard parts.contains(part), let wanted = offsets(identifier) else { return false }
        return identifiers.contains { $0.key.split(separator: "/").contains(part[...]) && offsets($0.value) == wanted }
    }

    private static let januaryAndJuly = ["2026-01-15T00:00:00Z", "2026-07-15T00:00:00Z"].compactMap {
        Instant(rfc3339: $0)
    }

    /// Returns an IANA zone that has this UTC offset all year, if one is known.
    static func fixed(offsetMinutes: Int) -> String? {
        if offsetMinutes == 0 { return "UTC" }
        guard offsetMinutes % 60 == 0, (-12...14).contains(offsetMinutes / 60) else { return fractional[offsetMinutes] }
        // The Etc zones use the POSIX sign convention, so Etc/GMT-2 is two hours ahead of UTC.
        return "Etc/GMT\(offsetMinutes > 0 ? "-" : "+")\(abs(offsetMinutes / 60))"
    }

    /// Zones without summer time at fractional offsets.
    private static let fractional: [Int: String] = [
        210: "Asia/Tehran", 270: "Asia/Kabul", 330: "Asia/Kolkata", 345: "Asia/Kathmandu", 390: "Asia/Yangon",
        525: "Australia/Eucla", 570: "Australia/Darwin", -570: "Pacific/Marquesas",
    ]

    private static let identifiers = Dictionary(Zone.identifiers.map { ($0.lowercased(), $0) }) { $1 }

    /// Words that name a zone by themselves: "utc", "pst", "eastern".
    static let abbreviations = EnglishNames.zones.merging([
        "zulu": "UTC", "eastern": "America/New_York", "central": "America/Chicago", "mountain": "America/Denver",
        "pacific": "America/Los_Angeles",
    ]) { $1 }

    /// Zones by their city. Outside Europe, Asia and Africa only the `unique` cities count: others have namesakes.
    private static let cities = Zone.identifiers.sorted().reduce(into: [String: String]()) { cities, zone in
        let city = zone.split(separator: "/").last?.lowercased() ?? ""
        let isUnique = ["Europe/", "Asia/", "Africa/"].contains(where: zone.hasPrefix) && city != "jersey"
        if isUnique || unique.contains(city) { cities[city] = zone }
    }

    private static let unique = WordSet(
        """
        new_york toronto detroit chicago denver phoenix los_angeles vancouver anchorage honolulu halifax mexico_city
        bogota lima santiago caracas sao_paulo perth adelaide darwin brisbane sydney melbourne hobart auckland reykjavik
        """)

    /// Other places, by the zone whose time they have.
    private static let places = [String: String](names: [
        "uk|british": "Europe/London", "irish": "Europe/Dublin", "barcelona": "Europe/Madrid",
        "munich|hamburg|frankfurt|german": "Europe/Berlin", "geneva": "Europe/Zurich", "milan": "Europe/Rome",
        "central european": "Europe/Paris", "eastern european": "Europe/Athens", "western european": "Europe/Lisbon",
        "nyc|ny|boston|miami|washington|atlanta|philadelphia|east coast": "America/New_York",
        "montreal": "America/Toronto",
        "dallas|houston|austin|texas": "America/Chicago", "arizona": "America/Phoenix",
        "la|san francisco|sf|seattle|california|portland|san diego|las vegas|west coast": "America/Los_Angeles",
        "alaska": "America/Anchorage", "hawaii": "Pacific/Honolulu", "rio de janeiro": "America/Sao_Paulo",
        "abu dhabi": "Asia/Dubai", "doha": "Asia/Qatar", "tel aviv|israel": "Asia/Jerusalem",
        "cape town": "Africa/Johannesburg", "delhi|new delhi|mumbai|bangalore|chennai|india|indian": "Asia/Kolkata",
        "hanoi": "Asia/Ho_Chi_Minh", "beijing|china": "Asia/Shanghai", "korea": "Asia/Seoul", "japan": "Asia/Tokyo",
        "canberra": "Australia/Sydney", "wellington|new zealand": "Pacific/Auckland",
        "greenwich|universal|coordinated universal": "UTC",
        "buenos aires": "America/Argentina/Buenos_Aires",
    ])
}
