internal import CivilTime

struct Participant: Hashable, Sendable {
    let id: String?
    let displayName: String
    let zone: Zone?
}

/// The distinct people in a conversation. Other types refer to a person by their index here, called a place.
struct Roster: Sendable {
    private(set) var people: [Participant] = []
    /// The first `participantCount` people are the participants. The rest are speakers who were not listed.
    private(set) var participantCount = 0
    private var placesByID: [String: Int] = [:]
    private var placesByName: [String: Int] = [:]

    var participants: ArraySlice<Participant> { people.prefix(participantCount) }

    /// Returns the index of a known person. People match by ID or, if either has none, by case-insensitive name.
    func place(of person: Participant) -> Int? {
        if let id = person.id, let place = placesByID[id] { return place }
        guard let place = placesByName[person.displayName.lowercased()] else { return nil }
        return person.id == nil || people[place].id == nil ? place : nil
    }

    /// Returns the person's index, adding them at the end if they are new.
    mutating func add(_ person: Participant) -> Int {
        if let place = place(of: person) { return place }
        people.append(person)
        let place = people.count - 1
        if let id = person.id { placesByID[id] = place }
        let name = person.displayName.lowercased()
        if placesByName[name] == nil { placesByName[name] = place }
        return place
    }

    /// Declares everyone so far to be the participants.
    mutating func closeParticipants() { participantCount = people.count }
}
