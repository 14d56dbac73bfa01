/// Why a file or a value from the user cannot be read.
package struct InputError: Error, Hashable, CustomStringConvertible {
    /// Empty when the input is not a file.
    package var file: String
    /// `line 3, column 7`; empty when the error concerns the whole input.
    package let place: String
    package let reason: String

    package init(file: String = "", place: String = "", _ reason: String) {
        (self.file, self.place, self.reason) = (file, place, reason)
    }

    package var description: String { [file, place, reason].filter { !$0.isEmpty }.joined(separator: ": ") }
}
