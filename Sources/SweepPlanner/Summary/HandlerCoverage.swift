/// How much of the application's webhook handling the passing runs reached. It never fails a run.
package struct HandlerCoverage: Codable, Sendable {
    /// The method and path of each executor that has a job, and of those that got a webhook.
    private var routes: Set<String> = []
    private var calledRoutes: Set<String> = []
    /// The calls declared with `must_succeed`, and those that a handler made.
    private var declared: Set<String> = []
    private var reached: Set<String> = []
    private var hasHandler = false

    init(_ trace: Trace) {
        routes = Set(trace.routes)
        calledRoutes = Set(trace.calledRoutes)
        declared = Set(trace.dependencies)
        reached = Set(trace.dependencyLines.keys)
        hasHandler = !trace.handlerRuns.isEmpty
    }

    init(merging tests: [HandlerCoverage]) {
        for test in tests {
            routes.formUnion(test.routes)
            calledRoutes.formUnion(test.calledRoutes)
            declared.formUnion(test.declared)
            reached.formUnion(test.reached)
            hasHandler = hasHandler || test.hasHandler
        }
    }

    var untestedRoutes: [String] { routes.subtracting(calledRoutes).sorted() }
    var unreachedDependencies: [String] { declared.subtracting(reached).sorted() }
    var lacksDeclaration: Bool { hasHandler && declared.isEmpty }
}
