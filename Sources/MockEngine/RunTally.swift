package import WireJSON

/// Counts the runs that end during one advance, by job. The execution log cannot, because it drops old rows.
package struct RunTally {
    package struct Job: Hashable {
        package let source: Int64
        package let number: Int64

        package init(source: Int64, number: Int64) { (self.source, self.number) = (source, number) }
    }

    /// Each job's ID in its API is kept here, because the job may be deleted before the advance ends.
    package private(set) var jobs: [Job: (name: JSON, progress: Progress)] = [:]
    /// The outcomes of the current transaction.
    var uncommitted: [(job: Job, name: JSON, outcome: Outcome)] = []

    package init() {}

    mutating func commit() {
        for (job, name, outcome) in uncommitted { jobs[job, default: (name, Progress())].progress.count(outcome) }
        uncommitted = []
    }
}
