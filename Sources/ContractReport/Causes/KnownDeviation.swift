/// A known way in which the real server departs from its documentation. Reports list it, but it does not fail a run.
package struct KnownDeviation: Sendable, Hashable {
    /// The row of server-behaviour 13.2.
    package let row: Int
    /// What the server does, in one sentence.
    package let sentence: String
    /// The check failures that this deviation explains. Keep them specific, so that they do not hide other failures.
    package let signs: [Sign]

    package struct Sign: Sendable, Hashable {
        /// A pattern for the check's full name, in which `*` matches any text.
        package let check: String
        let symptom: Symptom
        /// A substring that the response body must contain. An empty string matches any body.
        let body: String

        package init(_ check: String, _ symptom: Symptom, body: String = "") {
            (self.check, self.symptom, self.body) = (check, symptom, body)
        }
    }

    package init(row: Int, _ sentence: String, _ signs: [Sign]) {
        self.row = row
        self.sentence = sentence
        self.signs = signs
    }

    package func explains(_ finding: Finding) -> Bool {
        if ExchangeDeviation(rawValue: row)?.explains(finding) == true { return true }
        guard let check = finding.builtInCheckName ?? finding.checkName, finding.fault == nil else { return false }
        return signs.contains { sign in
            sign.symptom.shows(in: finding) && TitlePattern(sign.check).wildcards(in: check) != nil
                && (sign.body.isEmpty || finding.exchange?.responseBody.bytes.firstRange(of: sign.body.utf8) != nil)
        }
    }

}
