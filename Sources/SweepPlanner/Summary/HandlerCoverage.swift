/// How much of the application's webhook handling the passing runs reached. It never fails a run.
package struct HandlerCoverage: Codable, Sendable {
    /// The method and path of each executor that has a job.
    private var routes: Set<String> = []
    /// The routes among those that have received a webhook.
    private var calledRoutes: Set<String> = []
    /// The calls declared with `must_succeed`, and those that a handler made.
    private var declared: Set<String> = []
    private var reached: Set<String> = []
    /// The calls that were declared in a test whose webhooks go to a URL.
    private var declaredForURL: [String] = []
    private var hasHandler = false

    init(_ trace: Trace) {
        routes = Set(trace.routes)
        calledRoutes = Set(trace.calledRoutes)
        declared = Set(trace.dependencies)
        reached = Set(trace.dependencyLines.keys)
        declaredForURL = trace.hasURLTarget == true ? trace.dependencies : []
        hasHandler = !trace.handlerRuns.isEmpty
    }

    init(merging tests: [HandlerCoverage]) {
        for test in tests {
            routes.formUnion(test.routes)
            calledRoutes.formUnion(test.calledRoutes)
            declared.formUnion(test.declared)
            reached.formUnion(test.reached)
            declaredForURL += test.declaredForURL
            hasHandler = hasHandler || test.hasHandler
        }
    }

    var untestedRoutes: [String] { routes.subtracting(calledRoutes).sorted() }
    var unreachedDependencies: [String] { declared.subtracting(reached).subtracting(declaredForURL).sorted() }
    var dependenciesBehindURL: [String] { Set(declaredForURL).subtracting(reached).sorted() }
    var lacksDeclaration: Bool { hasHandler && declared.isEmpty }
}
