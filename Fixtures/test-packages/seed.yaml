settings: {apiLevel: "1.0", profile: documented, deliveries: simulated}
accounts:
  - {id: 7, name: Seven}
credentials:
  - {accountId: 7, apiKey: seven-key, apiSecret: seven-secret}
