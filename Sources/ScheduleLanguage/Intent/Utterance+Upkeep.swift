extension Utterance {
    /// Whether the task is plainly a machine's, although its verb also suits a chore: "clean up old logs".
    var isUpkeep: Bool {
        guard let verb = verbIndex else { return false }
        let task = (verb + 1..<reader.count).filter { !taken[$0] && !reader.isMark($0) }
        let object = task.prefix { !reader.isWord($0, Self.endsObject) }
        guard let noun = object.last(where: { !reader.word($0).isEmpty }), !task.contains(where: suggestsPerson) else {
            return false
        }
        if reader.isWord(verb, Self.machineVerbs) { return true }
        // People keep these by hand: "update the mileage log".
        if reader.word(verb) == "update", reader.isWord(noun, "log logs database entries") { return false }
        let (isSystem, isData) = (reader.isWord(noun, Self.systems), reader.isWord(noun, Self.data))
        let isStale = object.contains { reader.isWord($0, Self.stale) }
        // "the sessions table", "the S3 bucket"
        let isStore = reader.isWord(noun, "table tables bucket buckets") && object.contains(where: isTechnical)
        let isOfSystem = isSystem || isStore || isData && task.contains { reader.isWord($0, Self.systems) }
        // People delete old photos too.
        if reader.isWord(verb, Self.dataVerbs) { return isOfSystem || isData || isStale && !reader.mentions("old") }
        if reader.isWord(verb, Self.removalVerbs) { return isOfSystem || isData && isStale }
        return reader.isWord(verb, Self.choreVerbs) && isOfSystem || reader.word(noun) == "heartbeat"
    }

    /// "with Maria", "on my phone", "from the garden"; not "from the database"
    private func suggestsPerson(_ index: Int) -> Bool {
        if reader.isWord(index, "me us him her my with about off lunch dinner paper") { return true }
        return reader.isWord(index, "from to on at in") && reader.word(index + 1) == "the" && !taken[index + 1]
            && !(index + 2...index + 3).contains(where: isTechnical)
    }

    private func isTechnical(_ index: Int) -> Bool {
        reader.isWord(index, Self.systems) || reader.isWord(index, Self.data)
    }

    private static let endsObject = WordSet("from to on at in into of for and older that which if please")
    private static let machineVerbs = WordSet(
        "truncate aggregate regenerate reprocess requeue enqueue resync reimport")
    private static let dataVerbs = WordSet("delete retry deactivate disable calculate recalculate compute reset")
    private static let removalVerbs = WordSet("clean clear remove drop wipe empty drain trim cancel close kill")
    private static let choreVerbs = WordSet(
        """
        do take create generate dump copy move upload download fetch collect update scan migrate \
        rerun resend verify validate analyze analyse ping call hit
        """)
    private static let systems = WordSet(
        """
        log logs cache caches database databases db postgres mysql redis s3 backup backups snapshot snapshots index \
        indexes indices partitions tmp temp temporary tokens webhook webhooks endpoint api server servers cluster \
        instances docker cdn dns sitemap metrics queue queues artifacts environment disk
        """)
    private static let data = WordSet(
        """
        session sessions rows records entries data files folder folders directory directories uploads images jobs \
        payments charges orders carts accounts users subscriptions invoices events keys \
        certificates locks connections counters quotas limits statistics stats analytics usage scores
        """)
    private static let stale = WordSet(
        "expired stale failed orphaned inactive idle unused unpaid unverified abandoned old")
}
