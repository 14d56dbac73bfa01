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
}
