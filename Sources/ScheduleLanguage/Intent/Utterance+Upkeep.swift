extension Utterance {
    /// Whether the task is plainly a machine's, although its verb also suits a chore: "clean up old logs".
    var isUpkeep: Bool {
        guard let verb = verbIndex, !reader.isWord(verb + 1, "me us him her them my") else { return false }
        let task = (verb + 1..<reader.count).filter { !taken[$0] }.prefix { !reader.isWord($0, "about with on") }
        let isOfData = reader.isWord(verb, Self.dataVerbs)
        guard isOfData || reader.isWord(verb, Self.choreVerbs),
            !task.contains(where: { reader.isWord($0, Self.people) })
        else { return false }
        return task.contains { index in
            let isData = reader.isWord(index, Self.data)
            let isStale = reader.isWord(index, Self.stale)
            return reader.isWord(index, Self.systems) || isOfData && (isData || isStale)
                || isData && reader.isWord(index - 1, Self.stale)
        }
    }

    private static let dataVerbs = WordSet(
        """
        delete retry truncate aggregate deactivate disable calculate recalculate compute regenerate reprocess requeue \
        enqueue resync reimport reset
        """)
    private static let choreVerbs = WordSet(
        """
        clean clear remove drop wipe empty drain trim sweep dump copy move upload download fetch collect update scan \
        create take generate cancel close kill stop shut scale migrate rerun resend verify validate analyze analyse \
        ping call hit
        """)
    private static let systems = WordSet(
        """
        log logs cache caches database databases db postgres mysql redis s3 backup backups snapshot snapshots index \
        indexes indices partitions tmp temp temporary tokens webhook webhooks endpoint api server servers cluster \
        instances docker cdn dns sitemap metrics queue queues artifacts
        """)
    private static let data = WordSet(
        """
        sessions rows records entries data files uploads images jobs payments charges orders carts accounts users \
        subscriptions invoices emails messages events keys certificates locks connections counters quotas limits \
        tables statistics stats analytics usage
        """)
    private static let stale = WordSet("expired stale failed orphaned inactive idle unused unpaid abandoned old")
    /// These show that a person does the task, or is its object.
    private static let people = WordSet("my team admin vendor room meeting reminder fire fireplace burner")
}
