// Jobs that behave as you expect on the real Scheduler0 server. Copy this file into your application.
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {{ id: number, projectId: number, timezone: string, status: string, [field: string]: any }} Job */
/**
 * A job first runs at `start`, and then follows `spec`, if it has one. A spec has six fields, seconds first, as in
 * `0 30 9 * * MON`, and `start` should be one of its times. A start that has passed means at once.
 * @typedef {{ start: Date, spec?: string, zone?: string, retryMax?: number }} Schedule
 */

export class SafeJobs {
  /**
   * @param {{ baseUrl: string, apiKey: string, apiSecret: string, accountId: number | string,
   *   projectId: number, executorId: number, author: string }} options
   */
  constructor(options) {
    this.options = options;
  }

  /** @param {string} data @param {Schedule} schedule @returns {Promise<Job>} */
  async create(data, { start, spec = "", zone = "UTC", retryMax = 2 }) {
    if (spec.trim().split(/\s+/).length === 5) throw new RangeError("a spec needs six fields");
    const { projectId, executorId, author } = this.options;
    const createdBy = `${author} ${randomUUID()}`; // It finds the job even if a response is lost.
    const startDate = text(new Date(Math.max(start.getTime(), Date.now() + 5000)), zone);
    const job = { projectId, executorId, createdBy, data, spec, timezone: zone, startDate, retryMax };
    let failure = new Error("the job was not created");
    try {
      const output = await this.#waitFor(await this.#send("POST", "jobs", [job]));
      if (Array.isArray(output)) return await this.get(output[0].id); // A new leader may have repeated the task.
    } catch (error) {
      failure = /** @type {Error} */ (error);
      await sleep(1000); // A new job is not listed at once.
    }
    const [created, ...copies] = (await this.listAll()).filter((each) => each.createdBy === createdBy);
    if (!created) throw failure;
    for (const copy of copies) await this.cancel(copy.id);
    return created;
  }

  /** @param {number} id @returns {Promise<Job>} */
  async get(id) {
    const job = await this.#send("GET", `jobs/${id}`);
    if (job.deletedBy) throw Object.assign(new Error(`job ${id} was deleted`), { status: 404 });
    return job;
  }

  /** Sends the whole job, because an update may erase the fields that it omits. @param {number} id @param {string} data */
  async changeData(id, data) {
    const { projectId, spec, status, retryMax, timezone, startDate: start } = await this.get(id);
    const startDate = Date.parse(start) > Date.now() ? text(new Date(start), timezone) : undefined;
    if (!data || !(startDate || spec)) {
      throw new RangeError("no update can clear the data, or change a one-time job that has started");
    }
    const modifiedBy = this.options.author;
    await this.#send("PUT", `jobs/${id}`, { projectId, modifiedBy, data, spec, status, retryMax, startDate });
  }

  /** Returns a job with another ID, because no update moves a run. @param {number} id @param {Schedule} schedule */
  async changeSchedule(id, schedule) {
    const { data = "", timezone: zone, retryMax = 0 } = await this.get(id);
    const job = await this.create(data, { zone, retryMax, ...schedule });
    await this.cancel(id).catch(() => this.cancel(id)); // Without a second try, both jobs would run.
    return job;
  }

  /** Deletes the job, because an inactive one may never run again. Store the result for `resume`. @param {number} id */
  async pause(id) {
    const job = await this.get(id);
    await this.cancel(id);
    return job;
  }

  /** Returns a job with another ID. @param {Job} job @param {Date} start */
  resume({ data = "", spec, timezone: zone, retryMax = 0 }, start) {
    return this.create(data, { start, spec, zone, retryMax });
  }

  /** @param {number} id */
  async cancel(id) {
    await this.#send("DELETE", `jobs/${id}`, { deletedBy: this.options.author }).catch((error) => {
      if (error.status !== 404) throw error;
    });
  }

  /** @returns {Promise<Job[]>} */
  async listAll() {
    const query = `projectId=${this.options.projectId}&limit=100&orderBy=id&orderByDirection=asc`;
    for (const all = []; ;) {
      const { jobs } = await this.#send("GET", `jobs?${query}&offset=${all.length}`);
      if (!jobs?.length) return all;
      all.push(...jobs);
    }
  }

  /** The 202 only says that a task will try to create the job. State 2 is success, 3 failure. @param {string} id */
  async #waitFor(id) {
    for (const deadline = performance.now() + 30_000; ; await sleep(50)) {
      const { state, output } = await this.#send("GET", `async-tasks/${id}`);
      if (state === 2 && output) return JSON.parse(output);
      if (state === 3 || performance.now() > deadline) {
        throw new Error(`the job was not created: ${output || "its task has not ended"}`);
      }
    }
  }

  /** @param {string} method @param {string} path @param {unknown} [body] */
  async #send(method, path, body) {
    const { baseUrl, apiKey, apiSecret, accountId } = this.options;
    const response = await fetch(`${baseUrl}/api/v1/${path}`, {
      method,
      headers: {
        "X-API-Key": apiKey, "X-Secret-Key": apiSecret, "X-Account-ID": String(accountId),
        "Content-Type": "application/json",
      },
      body: JSON.stringify(body),
      redirect: "error", // A follower node redirects a write, and `fetch` may repeat it as a GET.
      signal: AbortSignal.timeout(35_000),
    });
    const content = await response.text(), { status } = response;
    if (!response.ok) throw Object.assign(new Error(`${method} ${path}: ${status} ${content}`), { status });
    return content && JSON.parse(content).data;
  }
}

/** The server reads a date that ends in Z as local time, so it gets its zone's offset. @param {Date} date @param {string} zone */
function text(date, zone) {
  const offset = date.toLocaleString("en", { timeZone: zone, timeZoneName: "longOffset" }).split("GMT")[1] || "+00:00";
  const shift = -Date.parse(`1970-01-01T00:00:00${offset}`);
  return new Date(date.getTime() + shift).toISOString().slice(0, 19) + offset;
}

/** Keys that expire, for one process. With several, use a shared store with these methods. */
export class Keys {
  /** @type {Map<string, number>} */
  #expiries = new Map();

  /** Returns whether the key is new. @param {string} key @param {number} seconds @returns {boolean | Promise<boolean>} */
  add(key, seconds) {
    for (const [each, end] of this.#expiries) if (end <= Date.now()) this.#expiries.delete(each);
    return !this.#expiries.has(key) && !!this.#expiries.set(key, Date.now() + seconds * 1000);
  }

  /** @param {string} key */
  delete(key) {
    this.#expiries.delete(key);
  }
}

/**
 * Calls `work` unless the webhook is a repeat. If it throws, the webhook's retry counts as the first again.
 * Two runs can have the same key, so `seconds` must be shorter than the time between the job's runs.
 * @param {{ job: Job, lastExecutionDateTime?: string }} webhook @param {Keys} keys @param {() => unknown} work
 */
export async function onFirstDelivery(webhook, keys, work, seconds = 600) {
  const key = `${webhook.job.id}@${webhook.lastExecutionDateTime}`;
  if (!await keys.add(key, seconds)) return;
  try {
    await work();
  } catch (error) {
    await keys.delete(key);
    throw error;
  }
}
