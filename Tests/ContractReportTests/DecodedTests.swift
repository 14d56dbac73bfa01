import ContractReport
import Testing
import WireJSON

/// The texts are JSON with single quotes.
@Suite struct DecodedTests {
    private static let page = "{'total':2,'offset':0,'limit':10,'jobs':[{'id':1,'data':'a'},{'id':2,'data':'b'}]}"
    private static let secret = "f3a91c7be2d84056a1b9c0de77425e18"

    private func json(_ text: String) throws -> JSON { try JSON.parse(text.replacing("'", with: "\"")) }

    private func mismatches(_ data: String, _ value: String, ignoring: [String] = []) throws -> String {
        try DecodedComparison(response: ["data": json(data), "success": true], value: json(value), ignoring: ignoring)
            .mismatches.map { "\($0.isLost ? "lost" : "changed") \($0.pointer)" }.joined(separator: ", ")
    }

    @Test(arguments: [
        ("{'retryMax':2,'account_id':3}", "{'AccountID':3,'retry_max':2,'own':7}"),
        ("{'id':1,'a':null,'b':0,'c':false,'d':'','e':[],'f':'0001-01-01T00:00:00Z'}", "{'id':1}"),
        ("{'id':1,'a':null,'b':null,'c':null}", "{'id':1,'a':'0001-01-01T00:00:00+00:00','b':{'c':0},'c':0.0}"),
        ("{'at':'2026-01-01T08:00:00.5Z'}", "{'at':'2026-01-01T09:00:00.500000+01:00'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01T08:00:00'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 13:30:00.000123+05:30'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01T13:30:00+0530'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 03:00:00 -0500'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 09:00:00+01'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 08:00:00 UTC'}"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 09:00:00 +0100 CET'}"),
        ("{'id':5000000001,'term':'2','cost':2}", "{'id':'5000000001','term':2,'cost':2.0}"),
        ("{'id':1,'data':'[1, 2]'}", "{'id':1,'data':[1,2]}"),
        (#"{'id':1,'output':'[{\'jobId\':2,\'spec\':null}]'}"#, "{'id':1,'output':[{'job_id':2}]}"),
        (page, page.replacing("'jobs'", with: "'errors':[],'sort':['id','asc'],'items'")),
        ("{'limit':10,'jobs':[]}", "{'limit':10,'sort':['id'],'items':[]}"),
        (page, page.replacing("'jobs'", with: "'links':[{'rel':'self'}],'found'")),
        ("{'limit':10,'jobs':[]}", "{'limit':10,'links':[{'rel':'self'}],'found':[]}"),
        (#"{'id':1,'data':'\'hi\''}"#, "{'id':1,'data':'hi'}"),
        (#"{'id':1,'data':'{\'z\': 1, \'a\': 2}'}"#, #"{'id':1,'data':'{\'a\':2,\'z\':1}'}"#),
        ("{'user':'1b4e28ba-2fa1-41d2-983f-7016d3cca427'}", "{'user':'1B4E28BA-2FA1-41D2-983F-7016D3CCA427'}"),
        (page, page.replacing("'jobs'", with: "'included':[{'id':9}],'found'")),
        ("{'url':'https://shop.example'}", "{'url':'https://shop.example/'}"),
        ("{'url':'http://shop.example/?a=1'}", "{'url':'http://shop.example?a=1'}"),
        ("{'url':'HTTPS://Shop.example:443/Hook'}", "{'url':'https://shop.example/Hook'}"),
        ("{'at':'2026-01-01T13:30:00.500123456+05:30'}", "{'at':'2026-01-01T08:00:00.5Z'}"),
        ("{'scopes':['read','write']}", "{'scopes':['write','read']}"),
        ("{'id':1,'data':'a'}", "{'success':true,'data':{'id':1,'data':'a'}}"),
        ("{'id':1,'data':'a','status':'active'}", "{'status':200,'data':{'id':1,'data':'a','status':'active'}}"),
        ("{'tokens':5}", "5"), ("{'tokens':0}", "0"), ("{'result':{'a':1}}", "{'a':1}"), ("'QmOa'", "'QmOa'"),
        ("[]", "[]"), ("[]", "{'data':[],'success':true}"), ("null", "null"), ("{'limit':10}", "[]"),
        (page, "[{'id':1,'data':'a'},{'id':2,'data':'b'}]"), (page, page.replacing("jobs", with: "items")),
    ])
    func aValueThatLosesNothingPasses(data: String, value: String) throws {
        #expect(try mismatches(data, value) == "")
    }

    @Test(arguments: [
        ("{'id':1,'retryMax':2}", "{'id':1,'maxRetries':2}", "lost /data/retryMax"),
        ("{'id':1,'on':true}", "{'id':1,'on':false}", "lost /data/on"),
        ("{'id':4294967303}", "{'id':7}", "changed /data/id"),
        ("{'id':9007199254740993}", "{'id':9007199254740992.0}", "changed /data/id"),
        ("{'id':1,'cost':0.5}", "{'id':1,'cost':1}", "changed /data/cost"),
        ("{'id':1,'end':null}", "{'id':1,'end':'1970-01-01T00:00:00Z'}", "changed /data/end"),
        ("{'at':'2026-01-01T08:00:00+01:00'}", "{'at':'2026-01-01T08:00:00'}", "changed /data/at"),
        ("{'at':'2026-01-01T08:00:00.5Z'}", "{'at':'2026-01-01T08:00:00Z'}", "changed /data/at"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 08:00:00 +0100'}", "changed /data/at"),
        ("{'at':'2026-01-01T08:00:00Z'}", "{'at':'2026-01-01 08:00:00 EST'}", "changed /data/at"),
        (#"{'id':1,'output':'[{\'jobId\':2}]'}"#, "{'id':1,'output':[{'job':2}]}", "lost /data/output/0/jobId"),
        (page, page.replacing("'jobs'", with: "'items':[],'raw'"), "lost /data/jobs"),
        (#"{'id':1,'data':'{\'aB\':1}'}"#, #"{'id':1,'data':'{\'a_b\':1}'}"#, "changed /data/data"),
        (page, page.replacing("'jobs'", with: "'content':null,'raw'"), "lost /data/jobs"),
        ("{'url':'https://shop.example/hook'}", "{'url':'https://shop.example/hook/'}", "changed /data/url"),
        ("{'url':'https://shop.example/Hook'}", "{'url':'https://shop.example/hook'}", "changed /data/url"),
        ("{'url':'https://shop.example:80'}", "{'url':'https://shop.example/'}", "changed /data/url"),
        ("{'url':'https://Me@shop.example'}", "{'url':'https://me@shop.example/'}", "changed /data/url"),
        ("{'note':'https://shop.example is Up'}", "{'note':'https://shop.example is up'}", "changed /data/note"),
        ("{'name':'Tea'}", "{'name':'tea'}", "changed /data/name"),
        ("{'name':'123'}", "{'name':'456'}", "changed /data/name"),
        ("{'tags':['a','b']}", "{'tags':['a']}", "lost /data/tags/1"),
        ("{'tags':['a']}", "{'tags':['a','a']}", "changed /data/tags"),
        ("{'id':1,'name':'a'}", "null", "lost /data/id, lost /data/name"),
        ("{'id':1,'name':'a'}", "{}", "lost /data/id, lost /data/name"),
        ("{'id':1,'name':'a'}", "[]", "lost /data/id, lost /data/name"),
        ("{'id':1,'name':'a'}", "1", "changed /data"), ("{'rotated':0}", "null", "lost /data"),
        ("{'id':1}", "{'data':{'id':1},'success':false}", "lost /success"),
        ("{'id':1}", "{'data':null,'success':true}", "lost /data"),
        (page, "[]", "lost /data/jobs"), (page, "{'total':2,'limit':10,'items':[]}", "lost /data/jobs"),
        (page, "[{'id':1,'data':'a'}]", "lost /data/jobs/1"),
        (page, "[{'id':2,'data':'a'},{'id':1,'data':'b'}]", "changed /data/jobs/0/id, changed /data/jobs/1/id"),
    ])
    func aMistakeIsNamed(data: String, value: String, expected: String) throws {
        #expect(try mismatches(data, value) == expected)
    }

    @Test(arguments: ["data", "DATA", "jobs/*/data", "/data/jobs/*/data"])
    func ignoringAFieldHidesNoOther(pattern: String) throws {
        #expect(try mismatches(Self.page, "[{'id':1},{}]", ignoring: [pattern, "", "/"]) == "lost /data/jobs/1/id")
    }

    private func lines(_ data: String, _ value: String) throws -> [String] {
        let response: JSON = try ["data": json(data), "success": true]
        let exchange = RecordedExchange(
            method: "GET", url: "http://localhost/api/v1/jobs", requestHeaders: [], requestBody: .whole([]),
            status: 200, responseHeaders: [], responseBody: .whole(response.serialized()))
        let comparison = try DecodedComparison(response: response, value: json(value))
        return MismatchText(exchange, response: response).lines(comparison.mismatches)
    }

    @Test func theMessageHasBothValuesOnceForEachField() throws {
        #expect(
            try lines(Self.page, "[{'id':1},{'id':7}]") == [
                #"lost /data/jobs/0/data: the response has "a", the SDK has nothing (and in 1 more row)"#,
                "changed /data/jobs/1/id: the response has 2, the SDK has 7",
            ])
    }

    @Test func theMessageHasNoSecretOfAParsedString() throws {
        let lines = try lines(#"[{'data':'{\'auth\':{\'pin\':4711}}'}]"#, "[{'data':{'auth':{'pin':471}}}]")
        #expect(lines == ["changed /data/0/data/auth/pin: the response has ***, the SDK has ***"])
    }

    @Test(
        arguments: ["'apiKey':'\(secret)'", "'data':'token=\(secret)'", "'url':'https://me:\(secret)@host'"],
        [secret, String(secret.dropFirst(3)), secret.uppercased()])
    func theMessageHasNoSecretWhereverTheSDKPutsIt(field: String, copy: String) throws {
        let value = "{'name':'\(copy)','apiKey':'\(copy)x','data':'\(copy)','url':['\(copy)']}"
        let lines = try lines("{'name':'Tea',\(field)}", value)
        #expect(lines.count == 2 && !lines.joined().lowercased().contains(Self.secret.suffix(8)), "\(lines)")
    }
}
