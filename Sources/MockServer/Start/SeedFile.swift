package import MockCore
package import UserInput

/// The file behind `--seed-file`.
package struct SeedFile {
    let path: String

    package init(path: String) { self.path = path }

    /// Reads the file; whether its content makes a world is for the core to say.
    package func read(warn: (String) -> Void) throws(InputError) -> WorldOptions.Seed {
        .document(try InputFile(path: path, kind: .seed).json(warn: warn), name: path)
    }

    /// Appends line and column to a message of the form `FILE: at POINTER: reason`. A pipe cannot be read again.
    package func addingLine(to message: String) -> String {
        let prefix = "\(path): at /"
        guard message.hasPrefix(prefix), InputFile.isRegular(path), let file = try? InputFile(path: path, kind: .seed),
            let line = file.place(of: String(message.dropFirst(prefix.count).prefix { $0 != ":" }))
        else { return message }
        return "\(message) (\(line))"
    }
}
