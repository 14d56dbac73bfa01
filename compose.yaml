# The mock beside an app: docker compose up --build
services:
  scheduler0:
    build: .
    # With --database the jobs are still there after a restart. The current SDKs need API level 1.2.
    command: [serve, --database, /data/scheduler0.db, --api-level, "1.2"]
    volumes: [scheduler0:/data]
    # For you: the web UI, and the control API under /__admin.
    ports: ["127.0.0.1:7070:7070"]

  # Put your own app here. Webhooks reach it by its name: http://app:8000/…
  app:
    image: python:3.13-slim
    depends_on:
      scheduler0: { condition: service_healthy }
    environment:
      SCHEDULER0_BASE_URL: http://scheduler0:7070
      SCHEDULER0_API_KEY: api-key
      SCHEDULER0_API_SECRET: api-secret
      SCHEDULER0_ACCOUNT_ID: "123"
    command:
      - sh
      - -c
      - |
        pip install --quiet scheduler0 && python - <<'END'
        import os
        from scheduler0 import NewAPIClientWithAccount
        e = os.environ
        client = NewAPIClientWithAccount(
            e["SCHEDULER0_BASE_URL"], "v1", e["SCHEDULER0_API_KEY"], e["SCHEDULER0_API_SECRET"], e["SCHEDULER0_ACCOUNT_ID"])
        print(client.get_project("123"))
        END

volumes:
  scheduler0:
