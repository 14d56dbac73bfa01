// The terms that this module's names and comments use. docs/contributing/sweep.md shows how the parts work together.
//
// What is run:
// - sweep: rerunning tests that pass, each time under one event, to find bugs in the application.
// - application: the code under test, as opposed to the test's own code.
// - test package: this project's library for pytest, Go, Node or Swift, which runs in the test's process.
// - front end: the pytest plugin or the `sweep` command. It runs the tests, and this module only plans and judges.
// - event: something that can happen in production, such as a lost response, a repeated webhook or a month's end.
// - variant: one event at one place in a test, such as `response-lost:createJobs`.
// - plan: the variants to try for one test. The budget is the maximum number of them.
// - passing run: the test's original run, which every rerun is compared with. "Usual" means "as in the passing run".
// - plain run: a rerun without a variant, which shows whether the test is flaky.
// - control run: a rerun under a milder event, which shows what part of the event makes the test fail.
// - neutral date: an ordinary start date, used as the control for a date such as 29 February.
// - trial: all the reruns that are needed to judge one variant.
//
// What is observed:
// - trace: the server's record of the requests, jobs and webhooks of one run of a test.
// - call: an HTTP request to a mocked API. A control call is a request to `/__admin`, and is unrelated to control runs.
// - faulted call: the call into which the variant injected its fault.
// - step: one call from the test into the application, with its result (`TestStep`).
// - signal: how a step ended, which shows whether the application reported the fault to its caller.
// - handler: the application's code that receives webhooks.
// - declared call, or dependency: a function that a handler calls, and that the test has marked with `must_succeed`.
// - lost run: a run of a job whose handler failed every attempt, although no failure was injected.
// - crash: a programming error, such as a missing key, as opposed to an error that was raised on purpose.
// - violation: a mistake of the application that the server saw itself, such as accepting a forged webhook.
//
// How it is judged:
// - facts: what is known about one rerun, compared with the passing run.
// - rule: a named function from facts to a verdict. The first rule that applies decides.
// - finding: a verdict that the application has a bug. It fails the sweep, unless the user accepts it.
// - risk: a possible bug. It is listed, and fails the sweep only with `--all`.
// - cause: the key by which findings are grouped and accepted. Its kind is the part before the colon.
