/// The replacement of some bytes of a text.
struct TextEdit {
    var range: Range<Int>
    let text: [UInt8]

    /// The edits in the order of the text. Those that overlap become one, with the replacement of the outermost.
    static func merged(_ edits: [TextEdit]) -> [TextEdit] {
        var merged: [TextEdit] = []
        for edit in edits.sorted(by: { ($0.range.lowerBound, $1.range.count) < ($1.range.lowerBound, $0.range.count) })
        {
            if let last = merged.last?.range, last.upperBound > edit.range.lowerBound {
                merged[merged.count - 1].range = last.lowerBound..<max(last.upperBound, edit.range.upperBound)
            } else {
                merged.append(edit)
            }
        }
        return merged
    }
}
