import CScheduler0Stack

/// Lets recursion over a user's input go deeper than the thread's stack allows.
///
/// A thread on macOS has 512 KiB, and those of Swift's tasks cannot be given more. So a function whose depth the input
/// decides begins like this:
///
///     if CallStack.isLow { return CallStack.extended { walk(value) } }
package enum CallStack {
    private static let extensionBytes = 16 << 20

    /// Whether half of the stack is used. The rest is for code that does not ask, such as the release of a deep value.
    package static var isLow: Bool { scheduler0_is_half_of_stack_used() }

    /// Runs `body` on a new thread, while this one waits.
    @inline(never)
    package static func extended<Value, Failure>(_ body: () throws(Failure) -> Value) throws(Failure) -> Value {
        var result: Result<Value, Failure>?
        onNewThread { result = Result(catching: body) }
        guard let result else { preconditionFailure("no thread could be started for a deeply nested input") }
        return try result.get()
    }

    private static func onNewThread(_ body: () -> Void) {
        withoutActuallyEscaping(body) { body in
            var body = body
            withUnsafeMutablePointer(to: &body) { pointer in
                scheduler0_call_on_new_stack(extensionBytes, pointer) { context in
                    context?.assumingMemoryBound(to: (() -> Void).self).pointee()
                    return nil
                }
            }
        }
    }
}
