import ArgumentParser
import Testing

@testable import scheduler0_mock

struct ListenAddressTests {
    @Test(arguments: [
        ("::1", "::1", "http://[::1]:7070"), ("[::1]", "::1", "http://[::1]:7070"),
        ("::", "::", "http://[::1]:7070"), ("[::]", "::", "http://[::1]:7070"),
        ("0.0.0.0", "0.0.0.0", "http://127.0.0.1:7070"), ("localhost", "localhost", "http://localhost:7070"),
    ])
    func theServerAndTheCommandsReadAHostAlike(written: String, listensOn: String, url: String) throws {
        #expect(try Serve.parse(["--host", written]).host?.name == listensOn)
        #expect(Environment(variables: ["SCHEDULER0_MOCK_HOST": written]).localServerURL == url)
    }

    @Test(arguments: [("[::1]:80", "::1"), ("localhost:80", "localhost"), ("::1:80", nil), ("[]:80", nil)])
    func anIPv6AddressNeedsBracketsBeforeAPort(written: String, host: String?) {
        #expect(ListenAddress(argument: written)?.host == host)
    }
}
