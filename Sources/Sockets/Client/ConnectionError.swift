/// Why a connection cannot be configured or opened, in one line for the user.
package struct ConnectionError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}
