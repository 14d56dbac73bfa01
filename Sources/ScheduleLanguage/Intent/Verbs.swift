/// English verbs, grouped by their role in a prompt.
enum Verbs {
    /// Verbs that ask for an automated job.
    static let job = WordSet(
        """
        run execute pull trigger launch invoke fire deploy restart backup sync synchronize rebuild refresh purge \
        rotate reboot process poll scrape reindex index kick replicate archive compact vacuum prune crawl \
        ingest import export build reload rerun renew snapshot start retrain recompute flush warm invalidate expire
        """)

    /// Verbs that ask to notify somebody.
    static let reminder = WordSet(
        "remind reminder nudge wake alert ping call text message notify tell buzz prompt warn phone whatsapp dm poke ring"
    )

    /// Verbs that ask to send or produce something.
    static let send = WordSet(
        """
        send email mail post publish share forward deliver generate compile submit report broadcast dispatch \
        produce issue fax upload tweet announce circulate distribute sms slack brief
        """)

    /// Verbs that are not taken for nouns, and so can start a command without an object.
    static let pure = WordSet(
        """
        remind notify send create schedule email ping follow move add make set book execute generate deliver publish upload submit arrange \
        organize organise prepare verify forward deploy restart sync synchronize rebuild refresh rotate archive import export announce \
        buy pay take give get bring pick keep ensure remove delete clean feed water wake tell nudge alert text message buzz invite \
        attend join begin reschedule reserve renew confirm complete finish meditate exercise stretch eat go start put collect calculate \
        fetch pull compile purge prune launch trigger invoke turn switch retry back ask
        """)

    /// The remaining verbs that can start a command.
    private static let other = WordSet(
        """
        activate aggregate analyse analyze apply approve assign attach audit avoid bake be bill block boot breathe \
        brush bump cancel cease celebrate change charge chat check clear close commit compare compose compute \
        conduct congratulate connect contact convert cook cool copy count deactivate defer define defrost delay \
        describe dim disable do download draft drain draw drink drop dump dust empty enable enqueue enroll escalate \
        explain extend file fill find fix flag floss gather greet halt hand have heat help hire hit hold host \
        inspect install interview introduce invest invoice iron jog kill label leave lie light lint list lock log look \
        lower measure meet merge migrate monitor mop mow mute nag offer onboard open order page pause perform plan \
        play postpone practice practise pray preheat print provision push query queue quit raise reach read recharge \
        recommend record refill refuel refund register relax release rename reorder repeat replace reply repost \
        request reset respond rest restock return retweet review save scale scan search sell shave shift ship show \
        shower shut sign sing skip sleep smile solve sort speak speed spell spin stand stop store study suggest \
        summarise summarize suspend swap sweep swim tag talk teach test thank think tidy track train transfer \
        translate truncate try unlock unsubscribe update use validate visit wait walk wash watch wear weigh wind \
        wipe wish write pack unpack sew knit dye hang fold wrap peel boil hoover vacuum scrub rinse mend repair paint tune trim rake chase
        """)

    /// Every verb that can start a command, with its "re" form: "resend", "recheck", "reassign".
    static let all = plainOrders.union(plainOrders.map { "re" + $0 }).subtracting(WordSet("whatsapp resort"))
    private static let plainOrders = job.union(reminder).union(send).union(pure).union(other)

    /// Verbs that may be nouns, depending on what follows. Those that make a command without an object are left out:
    /// "Run every 4 minutes", "Study every evening".
    static let alsoNouns = all.subtracting(pure).subtracting(
        WordSet(
            """
            write fix install run backup wash do have be sync check poll study read cook pray floss jog walk sleep reboot crawl \
            scrape meet talk chat speak cancel skip pause stop hold
            """))

    /// Verbs in forms that have a subject before them.
    static let finite = WordSet(
        """
        is are was were has had does did isn't aren't wasn't weren't hasn't hadn't doesn't didn't won't can't cannot \
        will've can could would ain't rises sets seems lands boils appears exists lies belongs owns \
        loves lives rings beats am be's will happens begins opens closes gets occurs leaves arrives departs lasts \
        repeats sends fires triggers executes wants likes hates feels means makes gives keeps says tells knows \
        thinks sounds eats sleeps wakes rains snows expires fails crashes became becomes sits airs resets renews reopens resumes turns \
        publishes ships bakes pays broke went came got met ran slept ate woke saw said told thought felt made gave \
        took left sent forgot lost found won bought sold paid began spoke wrote prefer prefers usually \
        arrived crashed departed died ended enjoyed failed happened missed rained received remembered snowed worked
        """)

    /// Finite verbs that are also plural nouns: "the runs", "two starts".
    static let finiteOrPlural = WordSet(
        "runs starts ends works plays visits costs releases needs looks falls breaks stops stands meets sells launches takes goes comes"
    )

    /// Verbs that follow a plural: "trains leave", "students have".
    static let plain = WordSet(
        """
        go run leave start begin happen take meet have need get come open close ship work arrive end expire fail break stop repeat fire \
        trigger send receive occur fall live play eat sleep wake like love hate want know think say make give keep see depart air want prefer \
        publish report visit cost die grow fly drive pay study train refresh reset renew update are were
        """)

    /// Whether the word is the third person of a verb: "checks", "emails", "watches", "copies".
    static func isThirdPerson(_ word: String) -> Bool {
        guard word.hasSuffix("s"), !word.hasSuffix("ss"), word.utf8.count > 3 else { return false }
        if all.contains(String(word.dropLast())) { return true }
        if word.hasSuffix("ies") { return all.contains(String(word.dropLast(3)) + "y") }
        return word.hasSuffix("es") && all.contains(String(word.dropLast(2)))
    }

    /// Whether the word is the past of a regular verb: "emailed", "moved", "skipped", "copied".
    static func isPast(_ word: String) -> Bool {
        guard word.hasSuffix("ed"), word.utf8.count > 4 else { return false }
        let stem = String(word.dropLast(2))
        if all.contains(stem) || all.contains(stem + "e") { return true }
        if stem.hasSuffix("i") { return all.contains(String(stem.dropLast()) + "y") }
        return stem.last == stem.dropLast().last && all.contains(String(stem.dropLast()))
    }
}
