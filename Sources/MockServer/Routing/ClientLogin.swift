import MockCore
import WireJSON

/// The routes of `scheduler0 login`. They belong to Scheduler0's web application, which is not mocked.
/// Read in source: sdk-behaviour 5.
enum ClientLogin {
    static let paths: Set<String> = ["/cli/authorize", "/cli/device/code", "/cli/token"]

    static let advice =
        "the mock needs no login: set SCHEDULER0_API_KEY, SCHEDULER0_API_SECRET, SCHEDULER0_ACCOUNT_ID, "
        + "SCHEDULER0_ACTOR and SCHEDULER0_BASE_URL instead, or run the client with "
        + "'scheduler0-mock exec --api-level 1.2 --', which sets them"

    /// The advice goes in the field `error`, because the official client prints that.
    static var response: HTTPResponse { ControlResponse.json(["error": .string(advice)], status: 404) }
}
