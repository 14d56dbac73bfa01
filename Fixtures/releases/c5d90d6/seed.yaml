# Comments, anchors, flow and block styles, relative dates and secrets.
clock: {mode: frozen, now: 2026-03-01}
accounts:
  - {id: 7, name: Shop}
credentials:
  - {apiKey: api-key, apiSecret: api-secret}
executors:
  - id: 1
    webhookUrl: /__sink/orders
    webhookSecret: orders-secret-1
jobs:
  - {spec: "0 0 9 * * MON", timezone: &zone Europe/Berlin, startDate: 2026-03-02T09:00, executorId: 1}
  - startDate: +1d12h
    timezone: *zone
    executorId: 1
    data: {report: weekly, recipients: [Zoë, Ana]}
