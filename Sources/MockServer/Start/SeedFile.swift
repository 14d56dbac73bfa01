package import MockCore
package import Scheduler0MockUserInput

/// The file behind `--seed-file`.
package struct SeedFile {
    let path: String

    package init(path: String) { self.path = path }

    /// Parses the file. The core validates the seed when it loads it.
    package func read(warn: (String) -> Void) throws(InputError) -> WorldOptions.Seed {
        .document(try InputFile(path: path, kind: .seed).json(warn: warn), name: path)
    }

    /// The error's message, with line and column if it is about a place in this file. Finding them means reading the
    /// file again, so a pipe gets none.
    func message(for error: any Error) -> String {
        guard case WorldError.seed(path, let pointer, _) = error, !pointer.isEmpty, InputFile.isRegular(path),
            let line = (try? InputFile(path: path, kind: .seed))?.place(of: pointer)
        else { return "\(error)" }
        return "\(error) (\(line))"
    }
}
