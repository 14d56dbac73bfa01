/// The version that `--version` and `GET /__admin/health` report.
public let mockServerVersion = "0.12.0"
