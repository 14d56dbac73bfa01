internal import CivilTime

/// Which zone people mean by a city, an abbreviation or an IANA name.
enum ZoneNames {
    /// The IANA name of an area and a place that a text in lower case spells; nil when it spells none.
    static func identifier(spelledLike text: String) -> String? {
        var name = text
        while let last = name.last, "-+_/".contains(last) { name.removeLast() }
        return name.contains("/") ? identifiers[name] : nil
    }

    /// A place whose name means its time: "london", "new york".
    static func place(_ words: String) -> String? { cities[words] ?? places[words] }

    /// The zone that is always so far ahead of UTC, where the IANA database has one.
    static func fixed(offsetMinutes: Int) -> String? {
        if offsetMinutes == 0 { return "UTC" }
        guard offsetMinutes % 60 == 0, (-12...14).contains(offsetMinutes / 60) else { return fractional[offsetMinutes] }
        // The names of this area have the sign of POSIX: Etc/GMT-2 is two hours ahead.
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

    /// The zones that people name by the city in their name: "new york" is America/New_York.
    private static let cities = Dictionary(
        uniqueKeysWithValues: WordSet(
            """
            Europe/London Europe/Dublin Europe/Lisbon Europe/Madrid Europe/Paris Europe/Brussels Europe/Amsterdam \
            Europe/Berlin Europe/Zurich Europe/Vienna Europe/Rome Europe/Prague Europe/Warsaw Europe/Budapest \
            Europe/Stockholm Europe/Oslo Europe/Copenhagen Europe/Helsinki Europe/Athens Europe/Istanbul Europe/Kyiv \
            Europe/Kiev Europe/Bucharest Europe/Sofia Europe/Moscow America/New_York America/Toronto America/Detroit \
            America/Chicago America/Denver America/Phoenix America/Los_Angeles America/Vancouver America/Anchorage \
            Pacific/Honolulu America/Halifax America/Mexico_City America/Bogota America/Lima America/Santiago \
            America/Caracas America/Argentina/Buenos_Aires America/Sao_Paulo Asia/Dubai Asia/Riyadh Asia/Tehran \
            Asia/Jerusalem Africa/Cairo Africa/Lagos Africa/Nairobi Africa/Johannesburg Africa/Accra \
            Africa/Casablanca Asia/Karachi Asia/Kolkata Asia/Kathmandu Asia/Dhaka Asia/Bangkok Asia/Jakarta \
            Asia/Singapore Asia/Kuala_Lumpur Asia/Manila Asia/Hong_Kong Asia/Shanghai Asia/Taipei Asia/Seoul \
            Asia/Tokyo Australia/Perth Australia/Adelaide Australia/Darwin Australia/Brisbane Australia/Sydney \
            Australia/Melbourne Australia/Hobart Pacific/Auckland
            """
        ).map { zone in
            (zone.split(separator: "/").last?.replacing("_", with: " ").lowercased() ?? zone, zone)
        })

    /// Other places, by the zone whose time they have.
    private static let places = [
        "uk": "Europe/London", "british": "Europe/London", "irish": "Europe/Dublin", "barcelona": "Europe/Madrid",
        "munich": "Europe/Berlin", "hamburg": "Europe/Berlin", "frankfurt": "Europe/Berlin", "german": "Europe/Berlin",
        "geneva": "Europe/Zurich", "milan": "Europe/Rome", "central european": "Europe/Paris",
        "eastern european": "Europe/Athens", "western european": "Europe/Lisbon", "nyc": "America/New_York",
        "ny": "America/New_York", "boston": "America/New_York", "miami": "America/New_York",
        "washington": "America/New_York", "atlanta": "America/New_York", "philadelphia": "America/New_York",
        "montreal": "America/Toronto", "dallas": "America/Chicago", "houston": "America/Chicago",
        "austin": "America/Chicago", "texas": "America/Chicago", "arizona": "America/Phoenix",
        "la": "America/Los_Angeles", "san francisco": "America/Los_Angeles", "sf": "America/Los_Angeles",
        "seattle": "America/Los_Angeles", "california": "America/Los_Angeles", "portland": "America/Los_Angeles",
        "san diego": "America/Los_Angeles", "las vegas": "America/Los_Angeles", "alaska": "America/Anchorage",
        "hawaii": "Pacific/Honolulu", "rio de janeiro": "America/Sao_Paulo", "abu dhabi": "Asia/Dubai",
        "doha": "Asia/Qatar", "tel aviv": "Asia/Jerusalem", "israel": "Asia/Jerusalem",
        "cape town": "Africa/Johannesburg", "delhi": "Asia/Kolkata", "new delhi": "Asia/Kolkata",
        "mumbai": "Asia/Kolkata", "bangalore": "Asia/Kolkata", "chennai": "Asia/Kolkata", "india": "Asia/Kolkata",
        "indian": "Asia/Kolkata", "hanoi": "Asia/Ho_Chi_Minh", "beijing": "Asia/Shanghai", "china": "Asia/Shanghai",
        "korea": "Asia/Seoul", "japan": "Asia/Tokyo", "canberra": "Australia/Sydney", "wellington": "Pacific/Auckland",
        "new zealand": "Pacific/Auckland", "greenwich": "UTC", "universal": "UTC",
    ]
}
