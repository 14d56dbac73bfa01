// A service that mails each team a monthly digest. Its test passes, and it has three bugs that a sweep finds.
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

export class Digests {
  constructor({ url, apiKey, apiSecret, accountId }, { now, sendEmail }) {
    Object.assign(this, { url, now, sendEmail });
    this.headers = { "X-API-Key": apiKey, "X-Secret-Key": apiSecret, "X-Account-ID": accountId };
  }

  /** Sends the digest at noon UTC, on the day of the month on which the team subscribed. */
  async subscribe(team) {
    const now = await this.now();
    const day = now.getUTCDate();
    const job = {
      projectId: 123, executorId: 456, createdBy: "digests", data: team, retryMax: 1,
      spec: `0 0 12 ${day} * *`, timezone: "UTC", startDate: nextNoon(now, day),
    };
    await this.awaitTask(await this.call("POST", "/jobs", [job]).catch(() => this.call("POST", "/jobs", [job])));
  }

  handleWebhook = async (request, response) => {
    const payload = await json(request);
    this.sendEmail(payload.job.data);
    response.writeHead(204).end();
  };

  async awaitTask(id) {
    for (let read = 0; read < 20; read++) {
      const { state, output } = await this.call("GET", `/async-tasks/${id}`);
      if (state === 2) return;
      if (state === 3) throw new Error(`the job was not created: ${output}`);
      await sleep(50);
    }
    throw new Error("the job was not created in time");
  }

  async call(method, path, body) {
    const headers = { "Content-Type": "application/json", ...this.headers };
    const response = await fetch(`${this.url}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}`);
    return response.status === 204 ? null : (await response.json()).data;
  }
}

function nextNoon(now, day) {
  const noon = new Date(now);
  noon.setUTCHours(12, 0, 0, 0);
  while (noon <= now || noon.getUTCDate() !== day) noon.setUTCDate(noon.getUTCDate() + 1);
  return noon;
}
