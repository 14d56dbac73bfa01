import CivilTime
import ScheduleLanguage
import Testing

/// The rule for prompts that the real classifier may refuse.
@Suite struct RiskyPromptTests {
    @Test(arguments: [
        ("Retry failed webhooks every 5 minutes", true),
        ("Sync users from Okta every hour.", true),
        ("Every Monday at 9am, run the job that can send the report", true),
        ("Set the flag every day at 9am", true),
        ("Run the pleasery export every day at 9am", true),
        ("Please remove old files every day at 3am.", true),
        ("Remind me to CANCEL the trial tomorrow at 9am", true),
        ("Send a \"stop\" message every day at 9am", true),
        ("Please remind users who have not paid every day at 9am.", true),
        ("Please remind users who haven’t paid every day at 9am.", true),
        ("Please email users who never logged in every day at 9am.", true),
        ("Please email users who cannot pay every day at 9am.", true),
        ("Please summarize new tickets every day at 9am.", true),
        ("Please, every day at 9am, tell the team to stand up.", true),
        ("Please summarize new tickets and ping me every day at 9am.", true),
        ("Please let me know the total every day at 9am.", true),
        ("Please check the team's calendar every day at 9am.", true),
        ("Please remind me to tell Bob every day at 9am.", false),
        ("Please send the notes and the not_found count every day at 9am.", false),
        ("Please schedule a check every day at 9am.", false),
        ("Please retry failed webhooks every 5 minutes.", false),
        ("Retry failed webhooks every 5 minutes, please", false),
        ("Can you sync users from Okta every hour?", false),
        ("Could you sync users from Okta every hour?", false),
        ("Send weekly reports every Monday at 9 AM", false),
        ("Send the list of cancelled orders and stopwatch times every day at 9am", false),
        ("Every Monday at 9am, email the team", false),
        ("Remind me every day at 9am", false),
        ("Schedule a review every Friday at 4pm", false),
        ("Notify the team every day at 9am", false),
        ("Set up a backup every day at 3am", false),
    ])
    func aPromptIsRiskyUnlessItClearlyAsks(text: String, isRisky: Bool) {
        let prompt = ClassifiedPrompt(ScheduleRequest(prompt: text, now: .epoch))
        #expect(prompt.classification.decision == .allow)
        #expect(prompt.isRisky == isRisky)
    }

    @Test(arguments: [
        ("Could you DISABLE the alarm tomorrow at 9am?", "disable"),
        ("Do not send the report on Monday", "do not"),
        ("Send it tomorrow at 9am, and cancel the order", "cancel"),
        ("I want to pause the report every Monday", "pause"),
        ("I no longer need it every Monday", "no longer"),
        ("The office isn't open on Monday", "isn't"),
        ("The office hushhushn't open on Monday", "n't"),
        ("No more coffee! Remind me every day at 3pm.", nil),
    ])
    func aNegationIsNamedByAWordOfTheClassifiersLists(text: String, words: String?) {
        #expect(ClassifiedPrompt(ScheduleRequest(prompt: text, now: .epoch)).negation?.words == words)
    }
}
