// A service that mails each team a monthly digest. Its tests pass, and it has three bugs that a sweep finds.
import { createServer } from "node:http";

export class Digests {
  constructor({ baseUrl, now, sendEmail }) {
    Object.assign(this, { baseUrl, now, sendEmail });
    this.server = createServer(async (request, response) => {
      let body = "";
      for await (const chunk of request) body += chunk;
      this.handleWebhook(JSON.parse(body));
      response.writeHead(204, { Connection: "close" }).end();
    });
  }

  async start() {
    await new Promise((resolve) => this.server.listen(0, "127.0.0.1", resolve));
    this.executor = await this.call("POST", "/executors", {
      name: "digests", type: "webhook_url", createdBy: "digests", webhookMethod: "POST",
      webhookUrl: `http://127.0.0.1:${this.server.address().port}/due`,
    });
  }

  stop() {
    this.server.close();
  }

  /** Sends the digest at noon UTC, on the day of the month on which the team subscribed. */
  async subscribe(team) {
    const day = (await this.now()).getUTCDate();
    const job = {
      projectId: 123, executorId: this.executor.id, createdBy: "digests", data: team,
      spec: `0 0 12 ${day} * *`, timezone: "UTC",
    };
    await this.call("POST", "/jobs", [job]).catch(() => this.call("POST", "/jobs", [job]));
  }

  handleWebhook(payload) {
    this.sendEmail(payload.job.data);
  }

  async call(method, path, body) {
    const response = await fetch(`${this.baseUrl}/api/v1${path}`, {
      method,
      body: JSON.stringify(body),
      headers: {
        "Content-Type": "application/json",
        "X-API-Key": process.env.SCHEDULER0_API_KEY,
        "X-Secret-Key": process.env.SCHEDULER0_API_SECRET,
        "X-Account-ID": process.env.SCHEDULER0_ACCOUNT_ID,
      },
    });
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}`);
    return response.status === 204 ? null : (await response.json()).data;
  }
}
