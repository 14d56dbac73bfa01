// A small Scheduler0 client on plain fetch. client.test.mjs has a test for each row of the checklist in docs/reference/sdk.md.
import { setTimeout as sleep } from "node:timers/promises";

const PAGE_SIZE = 100;
const MAX_ATTEMPTS = 3;
const MAX_REDIRECTS = 2;
const MAX_PAUSE_MS = 30_000;
const TASK_POLL_MS = 50;
const SUCCEEDED = 2, FAILED = 3;
const DATE_FIELDS = ["startDate", "endDate", "lastExecutionDate", "dateCreated", "dateModified"];

/** An error response. Its body may come from a gateway, and then is not JSON. */
export class ApiError extends Error {
  constructor(status, body) {
    super(`status ${status}: ${body.slice(0, 200)}`);
    this.status = status;
  }
}

export class TaskError extends Error {}

export class Client {
  #url;
  #headers;
  #timeoutMs;

  /** `timeoutMs` limits each request with its whole body, and the wait for a task. */
  constructor({ url, apiKey, apiSecret, accountId }, { timeoutMs = 30_000 } = {}) {
    this.#url = `${url}/api/v1`;
    this.#headers = { "X-API-Key": apiKey, "X-Secret-Key": apiSecret, "X-Account-ID": accountId };
    this.#timeoutMs = timeoutMs;
  }

  /** `accountId` applies to this call alone. */
  async getJob(id, { accountId } = {}) {
    const headers = accountId ? { ...this.#headers, "X-Account-ID": accountId } : this.#headers;
    return decodeJob(await this.#call("GET", `/jobs/${encodeURIComponent(id)}`, undefined, headers));
  }

  /** Reads every page. A filter is, for example, `{ projectId: 123 }`. */
  async listJobs(filter = {}) {
    const jobs = [];
    while (true) {
      const query = new URLSearchParams({ ...filter, limit: PAGE_SIZE, offset: jobs.length });
      const page = await this.#call("GET", `/jobs?${query}`);
      const rows = page.jobs ?? [];
      jobs.push(...rows.map(decodeJob));
      if (rows.length === 0 || jobs.length >= page.total) return jobs;
    }
  }

  /** Returns the IDs of the new jobs. If the server has run the task twice, they are those of the second run. */
  async createJobs(jobs) {
    const task = await this.#awaitTask(await this.#call("POST", "/jobs", jobs.map(encodeJob)));
    if (task.state === FAILED) throw new TaskError(`the jobs were not created: ${task.output}`);
    const output = JSON.parse(task.output);
    return Array.isArray(output) ? output.map((job) => job.id) : output.data;
  }

  async #awaitTask(id) {
    const signal = AbortSignal.timeout(this.#timeoutMs);
    while (true) {
      const task = await this.#call("GET", `/async-tasks/${encodeURIComponent(id)}`);
      // The real server may show a final state before it has stored the output.
      if (task.state === FAILED || task.state === SUCCEEDED && task.output) return task;
      await sleep(TASK_POLL_MS, undefined, { signal });
    }
  }

  /** Returns the response's `data`. Only a read is repeated, because a write that seems lost may have been done. */
  async #call(method, path, body, login = this.#headers) {
    for (let attempt = 1;; attempt++) {
      const mayRepeat = method === "GET" && attempt < MAX_ATTEMPTS;
      let response;
      try {
        response = await this.#send(method, this.#url + path, body, login);
      } catch (error) {
        // fetch throws a TypeError if the connection fails, for example because the server had closed it.
        if (mayRepeat && error instanceof TypeError) continue;
        throw error;
      }
      const { status, headers, text } = response;
      if (status < 300) return JSON.parse(text).data;
      const pause = pauseMs(headers.get("Retry-After"), attempt);
      if (!mayRepeat || ![429, 503].includes(status) || pause > MAX_PAUSE_MS) throw new ApiError(status, text);
      await sleep(pause);
    }
  }

  /** Follows a follower's redirect itself, because fetch would repeat a POST as a GET. */
  async #send(method, url, body, login) {
    const options = {
      method,
      headers: body ? { ...login, "Content-Type": "application/json" } : login,
      body: body && JSON.stringify(body),
      redirect: "manual",
      signal: AbortSignal.timeout(this.#timeoutMs),
    };
    for (let redirects = 0;; redirects++) {
      const response = await fetch(url, options);
      const text = await response.text();
      const location = [301, 302, 307, 308].includes(response.status) && response.headers.get("Location");
      if (!location || redirects === MAX_REDIRECTS) return { status: response.status, headers: response.headers, text };
      // The credentials go along. If you do not trust every node's redirects, check the host here.
      url = new URL(location, url);
    }
  }
}

/** Retry-After is a number of seconds or a date. Without it, the pause doubles. */
function pauseMs(retryAfter, attempt) {
  const asked = /^\d+$/.test(retryAfter) ? retryAfter * 1000 : Date.parse(retryAfter) - Date.now();
  return Number.isNaN(asked) ? 100 * 2 ** attempt : Math.max(0, asked);
}

/** The real server reads `Z` as the job's time zone, so a `Date` is written with that zone's offset. */
function encodeJob(job) {
  if (!(job.startDate instanceof Date)) return job;
  const local = job.startDate.toLocaleString("sv", { timeZone: job.timezone }).replace(" ", "T");
  const zone = job.startDate.toLocaleString("en", { timeZone: job.timezone, timeZoneName: "longOffset" });
  const offset = zone.split("GMT")[1] || "+00:00";
  return { ...job, startDate: local + offset };
}

/** Unknown fields are kept. */
function decodeJob(row) {
  return { ...row, ...Object.fromEntries(DATE_FIELDS.map((name) => [name, decodeDate(row[name])])) };
}

/** The real server writes an unset date as the year 1. */
function decodeDate(text) {
  if (!text || text.startsWith("0001-")) return null;
  return new Date(text);
}
