import ArgumentParser
import MockCore
import WireJSON

/// A number of runs, or `unlimited`.
struct QuotaArgument: ExpressibleByArgument {
    let quota: ExecutionQuota

    init?(argument: String) {
        guard let quota = ExecutionQuota(Int64(argument).map(JSON.int) ?? .string(argument)) else { return nil }
        self.quota = quota
    }
}
