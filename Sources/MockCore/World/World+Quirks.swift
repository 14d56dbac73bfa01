package import MockEngine
import WireJSON

extension World {
    package var profile: Profile { scheduler0.options.profile }

    /// The quirks that are on and have changed a response or a run since the last reset, in the order in which they
    /// were first triggered.
    package var triggeredQuirks: [Quirk] { shared.differences.triggeredQuirks }

    /// Lets every list have the new jobs, because time passes or a fault has slowed their request.
    package func revealNewJobs() { scheduler0.quirkState.unlistedJobs = UnlistedJobs() }

    /// Lets every list have the jobs of a webhook that its receiver is handling.
    package func revealJobs(of delivery: Delivery) {
        for job in delivery.cause.jobs.compactMap(\.intValue) { scheduler0.quirkState.unlistedJobs.reveal(job: job) }
    }
}
