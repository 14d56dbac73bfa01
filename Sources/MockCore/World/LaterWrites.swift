import WireJSON

/// The successful writes since a move of the clock or since an undo, each named as the request that it was.
struct LaterWrites: Equatable {
    /// The number of times that each request was made, in the order of the first.
    struct Requests: Equatable {
        private static let maximumNames = 20
        private var names: [String] = []
        private var counts: [String: Int64] = [:]
        /// The number of requests for whose names there was no room.
        private var unnamed: Int64 = 0

        mutating func add(_ name: String, times: Int64 = 1) {
            if counts[name] == nil {
                guard names.count < Self.maximumNames else {
                    unnamed += times
                    return
                }
                names.append(name)
            }
            counts[name, default: 0] += times
        }

        mutating func add(_ other: Requests) {
            for name in other.names { add(name, times: other.counts[name, default: 1]) }
            unnamed += other.unnamed
        }

        /// Phrases such as `POST /api/v1/jobs (3 times)`.
        var phrases: [String] {
            names.map { counts[$0] == 1 ? $0 : "\($0) (\(counts[$0, default: 1]) times)" }
                + (unnamed > 0 ? ["\(unnamed) more"] : [])
        }

        fileprivate var json: JSON {
            ["named": .object(JSONObject(names.map { ($0, .int(counts[$0, default: 1])) })), "unnamed": .int(unnamed)]
        }
    }

    /// An undo discards these only by force.
    var ofUser = Requests()
    /// The application made these during an advance or while it handled a webhook.
    var ofApplication = Requests()

    mutating func add(_ other: LaterWrites) {
        ofUser.add(other.ofUser)
        ofApplication.add(other.ofApplication)
    }

    var json: JSON { ["user": ofUser.json, "application": ofApplication.json] }
}

extension LaterWrites {
    init(json: JSON) {
        self.init(ofUser: Requests(json: json["user"]), ofApplication: Requests(json: json["application"]))
    }
}

extension LaterWrites.Requests {
    fileprivate init(json: JSON?) {
        self.init()
        for (name, count) in json?["named"]?.objectValue ?? [:] { add(name, times: count.intValue ?? 1) }
        unnamed += json?["unnamed"]?.intValue ?? 0
    }
}
