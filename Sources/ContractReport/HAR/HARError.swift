/// Why a file cannot be checked as recorded traffic.
package struct HARError: Error, Sendable, Hashable, CustomStringConvertible {
    package let fileName: String
    /// A JSON pointer, or a position such as `line 3, column 7` if the JSON is invalid. It is empty if the error
    /// concerns the whole file.
    package let place: String
    /// What is wrong and what would be right.
    package let message: String

    /// `traffic.har: /log/entries/0/request/url: expected a string, found a number`
    package var description: String {
        place.isEmpty ? "\(fileName): \(message)" : "\(fileName): \(place): \(message)"
    }
}
