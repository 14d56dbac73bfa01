// Names of earlier releases, which users reach through `ControlError.reply`. See docs/upgrading.md.

@available(*, deprecated, renamed: "HTTPResponse")
public typealias Reply = HTTPResponse

@available(*, deprecated, renamed: "WireFault")
public typealias Manner = WireFault

extension ControlError {
    @available(*, deprecated, renamed: "response")
    public var reply: Reply { response }
}

extension HTTPResponse {
    @available(*, deprecated, renamed: "wireFault")
    public var manner: Manner {
        get { wireFault }
        set { wireFault = newValue }
    }
}
