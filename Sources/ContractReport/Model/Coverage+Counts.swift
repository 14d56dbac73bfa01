import OpenAPIContract

extension Coverage {
    /// Statuses that do not depend on the operation. Each counts once, and is covered when any operation returned it.
    static let commonStatuses: Set<StatusRange> = [.exact(301), .exact(413), .exact(431)]

    /// The responses that count towards coverage. A common status is listed under the first operation that has it.
    private var units: [(pair: Pair, isSeen: Bool)] {
        var units: [(pair: Pair, isSeen: Bool)] = []
        var common: [StatusRange: Int] = [:]
        for row in rows {
            for status in row.documented {
                let isSeen = row.count(of: status) > 0
                if let place = common[status] {
                    if isSeen { units[place].isSeen = true }
                    continue
                }
                if Self.commonStatuses.contains(status) { common[status] = units.count }
                units.append((Pair(operationID: row.operationID, status: status), isSeen))
            }
        }
        return units
    }

    /// The documented responses that did not occur, in the order of the OpenAPI document.
    package var unseenPairs: [Pair] { units.filter { !$0.isSeen }.map(\.pair) }

    /// How many parameters or request fields were sent, over all operations.
    func total(_ names: (Row) -> Names) -> (seen: Int, all: Int) {
        (rows.reduce(0) { $0 + names($1).seen.count }, rows.reduce(0) { $0 + names($1).all.count })
    }

    package var seenPairCount: Int { units.count(where: \.isSeen) }
    package var documentedPairCount: Int { units.count }
    package var seenOperationCount: Int { rows.count { !$0.seen.isEmpty } }
    package var documentedFieldCount: Int { rows.reduce(0) { $0 + $1.fields.values.reduce(0) { $0 + $1.count } } }
    package var seenFieldCount: Int { rows.reduce(0) { $0 + $1.seenFields.values.reduce(0) { $0 + $1.count } } }

    package var provocablePairCount: Int { units.count { provocable?.contains($0.pair) ?? true } }
    package var seenProvocablePairCount: Int {
        provocablePairCount - unseenPairs.count { provocable?.contains($0) ?? true }
    }

    /// The percentage of ``provocable`` responses that were seen, or 0 if there are none.
    package var provocablePercentage: Double {
        provocablePairCount == 0 ? 0 : Double(seenProvocablePairCount) * 100 / Double(provocablePairCount)
    }

    package var withheldPairCount: Int { unseenPairs.count(where: withheld.contains) }

    /// The percentage that `--min-coverage` judges. A withheld response counts as seen, because leaving it out could
    /// also make a run miss a minimum that it meets when the write is sent.
    var gatedPercentage: Double {
        let credited = seenProvocablePairCount + withheldPairCount
        return provocablePairCount == 0 ? 0 : Double(credited) * 100 / Double(provocablePairCount)
    }

    /// The percentage of documented responses that were seen, or 0 if there are none.
    package var percentage: Double {
        let all = documentedPairCount
        return all == 0 ? 0 : Double(seenPairCount) * 100 / Double(all)
    }
}
