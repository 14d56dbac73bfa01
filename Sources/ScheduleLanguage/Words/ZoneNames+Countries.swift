extension ZoneNames {
    /// Whether the word names a country or one of its states, or is the adjective of one: "kenya", "ohio", "brazilian".
    static func isCountryOrState(_ word: String) -> Bool {
        countries.contains(word) || states.contains(word)
            || ["ian", "can", "ese", "ish"].contains(where: word.hasSuffix)
    }

    static func isCountry(_ word: String) -> Bool { countries.contains(word) }

    /// One-word names that are in neither `parts` nor `places`.
    private static let countries = WordSet(
        """
        afghanistan albania algeria angola armenia austria azerbaijan bahamas bangladesh belarus belgium benin bhutan \
        bolivia bosnia botswana britain bulgaria burundi cambodia cameroon chad colombia congo croatia cyprus czech \
        czechia denmark dutch ecuador england eritrea estonia ethiopia finland france french gabon gambia georgia \
        germany ghana greece greek greenland guinea haiti holland honduras hungary indonesia iraq ireland italy jordan \
        kazakhstan kenya korean kosovo kyrgyzstan laos latvia lebanon lesotho liberia liechtenstein lithuania \
        macedonia madagascar malawi malaysia mali mauritania moldova mongolia montenegro morocco mozambique myanmar \
        namibia nepal netherlands nicaragua niger nigeria norway oman pakistan palestine paraguay peru philippine \
        philippines romania russia rwanda saudi scotland senegal serbia seychelles slovakia slovenia somalia spain \
        sudan suriname sweden swiss switzerland syria taiwan tajikistan tanzania thai thailand togo tunisia \
        turkmenistan uae uganda ukraine uruguay usa uzbekistan venezuela vietnam wales yemen zambia zimbabwe
        """)

    /// States of the US and provinces of Canada.
    private static let states = WordSet(
        """
        alabama alberta arkansas colorado connecticut delaware florida idaho illinois iowa kansas louisiana maine \
        manitoba maryland massachusetts minnesota mississippi missouri montana nebraska nevada ohio oklahoma ontario \
        oregon pennsylvania quebec tennessee utah vermont virginia wisconsin wyoming
        """)
}
