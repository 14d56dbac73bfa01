import ArgumentParser
import OpenAPIContract
import WireJSON

/// The arguments of the commands that act on jobs.
struct JobArguments: ParsableArguments {
    @Argument(help: ArgumentHelp("A job's ID, as 'scheduler0-mock jobs' lists it.", valueName: "job"))
    var jobs: [String]

    @OptionGroup var remote: RemoteFlags

    static func path(_ job: String) -> String { "jobs/\(PercentEncoding.segment(job))" }

    /// Connects, and returns each job once. Throws if the world or one of the jobs does not exist.
    func checked(otherwise refusal: String) throws -> (client: ControlClient, ids: [Remote.JobID]) {
        let client = try remote.connect(missingWorld: .refuse(refusal))
        var ids: [Remote.JobID] = []
        for job in jobs {
            let id = try client.call("GET", "\(Self.path(job))/schedule").required("jobId", as: Remote.JobID.self)
            if !ids.contains(id) { ids.append(id) }
        }
        return (client, ids)
    }

    /// Like `checked`, but leaves the check of a single job to the request that acts on it.
    func paths(otherwise refusal: String) throws -> (client: ControlClient, paths: [String]) {
        guard jobs.count > 1 else { return (try remote.connect(missingWorld: .refuse(refusal)), jobs.map(Self.path)) }
        let (client, ids) = try checked(otherwise: refusal)
        return (client, ids.map { Self.path($0.text) })
    }
}
