/// Stands in for the `CSQLite` target that many packages have: SwiftPM rejects two targets with one name.
public let owner = "consumer"
