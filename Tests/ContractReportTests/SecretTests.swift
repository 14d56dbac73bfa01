import ContractReport
import Testing

struct SecretTests {
    @Test(arguments: [
        (#"{"apiSecret": "abc", "id": 1}"#, #"{"apiSecret": "***", "id": 1}"#),
        (#"{"plaintextSecret":"a\"b","x":"y"}"#, #"{"plaintextSecret":"***","x":"y"}"#),
        (#"{"webhookSecret":"cut off he"#, #"{"webhookSecret":"***"#),
        (#"{"password" : 12345, "n": 2}"#, #"{"password" : "***", "n": 2}"#),
        (#"{"apiSecret": null, "bedrock_secret_key": "s"}"#, #"{"apiSecret": null, "bedrock_secret_key": "***"}"#),
        (#"{"apiKey":"0123456789abcdef"}"#, #"{"apiKey":"0123***"}"#),
        (#"{"apiKey":"abc"}"#, #"{"apiKey":"a***"}"#),
        (#"{"totalTokens": 12, "tokens": 3}"#, #"{"totalTokens": 12, "tokens": 3}"#),
        (#"{"data":"{\"apiSecret\":\"abc\",\"a\":\"b\"}"}"#, #"{"data":"{\"apiSecret\":\"***\",\"a\":\"b\"}"}"#),
        ("username=a&password=b c", "username=a&password=*** c"),
        (#"{"value":"apiSecret"}"#, #"{"value":"apiSecret"}"#),
        (#"["\\", "apiSecret", "kept"]"#, #"["\\", "apiSecret", "kept"]"#),
        ("", ""),
        (#"{"data":"{\"password\":1}"}"#, #"{"data":"{\"password\":\"***\"}"}"#),
        (#"{"token":{"a":"x","b":[1,null]},"c":"d"}"#, #"{"token":{"a":"***","b":["***",null]},"c":"d"}"#),
        (#"{"\u0074oken":"x","token":"y"}"#, #"{"\u0074oken":"***","token":"***"}"#),
        (#"{"u":"http:\/\/a:b@h\/?x=1\u0026key=k"}"#, #"{"u":"http:\/\/***@h\/?x=1\u0026key=***"}"#),
        (#"{"token":"tk-5f1","path":"/a/tk-5f1","b":"xtk-5f1"}"#, #"{"token":"***","path":"/a/***","b":"xtk-5f1"}"#),
        (#"{"code":404,"key":"user-7"}"#, #"{"code":404,"key":"user-7"}"#),
        (#"5" disk {"token":"x"}"#, #"5" disk {"token":"***"}"#),
        ("{'apiToken': 'x', 'a': 'b'}", "{'apiToken': '***', 'a': 'b'}"),
        ("user: a\npassword: b c\n", "user: a\npassword: ***\n"),
        ("invalid token: expired at http://auth:8080", "invalid token: expired at http://auth:8080"),
        ("curl -H 'Authorization: Bearer x' --token=\"a b\"", "curl -H 'Authorization: Bearer ***' --token=\"***\""),
        ("got Basic dTpw and Bearer abcdefg1, no Basic plan", "got Basic *** and Bearer ***, no Basic plan"),
        ("next=http%3A%2F%2Fu%3Ap%40h&user%5Bpassword%5D=x", "next=http%3A%2F%2F***%40h&user%5Bpassword%5D=***"),
        (#"string "postgres://app:cut-sho…""#, #"string "postgres://***…""#),
    ])
    func bodiesLoseTheirSecrets(_ text: String, _ masked: String) {
        #expect(SecretMask.masked(text: text) == masked)
    }

    @Test(arguments: [
        ("X-API-Key", "0123456789abcdef", "0123***"), ("X-Secret-Key", "s", "***"),
        ("Authorization", "Basic dXNlcjpwYXNz", "Basic ***"), ("authorization", "opaque", "***"),
        ("Set-Cookie", "a=b; Path=/", "***"), ("X-Account-ID", "123", "123"), ("ETag", "x", "x"),
    ])
    func headersLoseTheirSecrets(_ name: String, _ value: String, _ masked: String) {
        #expect(SecretMask.masked(value, of: name) == masked)
    }

    @Test(arguments: [
        ("http://u:p@h/a?token=x&limit=1", "http://***@h/a?token=***&limit=1"), ("https://token@h", "https://***@h"),
        ("http://h/a@b?x=1", "http://h/a@b?x=1"), ("/a?apiSecret=x#y", "/a?apiSecret=***"),
        ("/?jwt=a&pwd=b&hmac=c&code=d&v=2", "/?jwt=***&pwd=***&hmac=***&code=***&v=2"),
        ("http://u:p/w@h/", "http://***@h/"), ("http://[::1]:80/a@b", "http://[::1]:80/a@b"),
    ])
    func urlsLoseTheirSecrets(_ url: String, _ masked: String) {
        #expect(SecretMask.masked(url: url) == masked)
    }

    @Test(arguments: [
        ("api.key=Q&v=2", "api.key=***&v=2"), ("/a?api.key=Q&v=2", "/a?api.key=***&v=2"), ("db.pass=Q", "db.pass=***"),
        ("pwd=[Q,Q\nuser=a", "pwd=***\nuser=a"), ("pwd =\n\tQ: Q\nuser = a", "pwd =\n\t***\nuser = a"),
        ("{a: b\n  c, pwd: Q\n  Q}", "{a: b\n  c, pwd: ***"),
        ("{a: b, pwd: Q Q=Q}", "{a: b, pwd: ***"), ("pwd: '''Q'\na: b", "pwd: '***'\na: b"),
        ("API key: Q", "API key: ***"), ("2fa_token: Q", "2fa_token: ***"),
        (#"Authorization: Token token="Q""#, "Authorization: Token ***"),
        ("Cookie: theme=\"dark\"; sid=Q\r\nAccept: a", "Cookie: ***\r\nAccept: a"),
        (#"Cookie: "a"; sid=Q"#, "Cookie: ***"), ("password: a,Q", "password: ***"),
        ("password: |\n  Q\n\n  Q\nuser: a", "password: ***\nuser: a"),
        ("- password: Q\n    Q\n  user: a", "- password: ***\n  user: a"),
        ("auth:\n  id: Q\n  all:\n  - Q\nuser: a", "auth:\n  id: ***\n  all:\n  - ***\nuser: a"),
        ("password: 'Q'' Q'\nuser: a", "password: '***'\nuser: a"),
        ("size: 5\"\npassword: \"Q\"", "size: 5\"\npassword: \"***\""),
        ("{password: Q, user: a}", "{password: ***, user: a}"), ("{'token': None, 'a': 1}", "{'token': None, 'a': 1}"),
        ("[auth]\nid = \"Q\"\n[app]\nid = 1", "[auth]\nid = \"***\"\n[app]\nid = 1"),
        ("token = \"\"\"\nQ\"\nQ\"\"\"\na = 1", "token = \"***\"\na = 1"),
        ("password=Q Q&Q\\\nQ\nuser=a", "password=***\nuser=a"), ("password=[Q]Q", "password=***"),
        ("PRIVATE_KEY=-----BEGIN\nQ\n-----END\nA=1", "PRIVATE_KEY=***\nA=1"),
        ("host=db password=Q user=a", "host=db password=*** user=a"), ("run --token=Q now", "run --token=*** now"),
        (#"curl -H "Cookie: a=\"Q\"; b=Q" now"#, #"curl -H "Cookie: ***" now"#),
        (#"{"password" => "Q"}"#, #"{"password" =***"#), ("got Bearer 12|Q:Q%QQQQ, twice", "got Bearer ***, twice"),
        (#"url=postgres\://app\:Q@db"#, #"url=postgres\://***@db"#), ("redis://:Q@Q/Q@db/0", "redis://***@db/0"),
        ("token: tk-5f1 # old\npath: /tk-5f1", "token: ***\npath: /***"),
        (#"{"auth":{"a":"ada@shop.invalid"},"b":"ada@shop.invalid"}"#, #"{"auth":{"a":"***"},"b":"ada@shop.invalid"}"#),
    ])
    func aValueIsMaskedWholeAndItsNeighboursStay(_ text: String, _ masked: String) {
        #expect(SecretMask.masked(text: text) == masked)
    }

    @Test func aTextThatIsCutAnywhereShowsNoSecret() {
        let text =
            #"{"a":"{\"token\":[\"QQ\\\"QQ\",{\"b\":\"QQ\"}]}","c":"x?key=QQ%51&pwd='QQ QQ'","Password":"\u0051QQ"}"#
        for end in text.indices { #expect(!SecretMask.masked(text: String(text[...end])).contains("Q")) }
    }

    /// Each would take minutes, or overflow the stack, if a part of the text were read again for each repetition.
    @Test(arguments: [
        "\"", "\\\"", "a=", "token:[", "://a:", "Bearer/", "x=%2525", " ", "\"a\" ", "'", "pwd: ", "pwd='a'b",
        "pwd:\n ", "\n", "- ", "[", "pwd='\n", "a='%41", "a:@tcp(", "curl -u '", "pwd=<<A\n", "-----BEGIN ", "x-pwd:",
        "tokens=1", "'\"", #"{"name":"token","value":"#, #"{"value":[{"name":"token","#, "name: token\nvalue: [",
        "--token ",
        "--token [", "--token '", #""--token","#, "eyJa.", "sk_live_", "https://a/",
    ])
    func longRepetitionsAreReadOnce(_ piece: String) {
        let text = String(repeating: piece, count: 20_000)
        #expect(SecretMask.masked(text: "password=x\na\n" + text).hasPrefix("password=***\n"))
    }
}
