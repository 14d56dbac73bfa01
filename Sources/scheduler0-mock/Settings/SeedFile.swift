import MockCore
import UserInput

#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

/// The file behind `--seed-file`.
struct SeedFile {
    let path: String

    /// Reads the file; whether its content makes a world is for the core to say.
    func seed() throws(CommandFailure) -> WorldOptions.Seed {
        do { return .document(try InputFile(path: path, kind: .seed).json(), name: path) } catch {
            throw .cannotStart("the seed file \(error)")
        }
    }

    /// Appends line and column to a message of the form `FILE: at POINTER: reason`. A pipe cannot be read again.
    func addingLine(to message: String) -> String {
        let prefix = "\(path): at /"
        let target = URL(fileURLWithPath: path).resolvingSymlinksInPath().path
        guard message.hasPrefix(prefix),
            (try? FileManager.default.attributesOfItem(atPath: target))?[.type] as? FileAttributeType == .typeRegular,
            let file = try? InputFile(path: path, kind: .seed),
            let line = file.place(of: String(message.dropFirst(prefix.count).prefix { $0 != ":" }))
        else { return message }
        return "\(message) (\(line))"
    }
}
