import type { RequestListener } from "node:http";

/**
 * Creates a world for a `node:test` test and deletes it at the end. If the test fails, it prints what happened there.
 */
export function newWorld(t: TestContext, options?: Options): Promise<World>;
/** Creates a world under another test runner. Close it yourself. */
export function newWorld(options?: Options): Promise<World>;

/** Runs `body` in a new world under any test runner. If it throws, prints what happened in the world. */
export function withWorld<T>(body: (world: World) => T | Promise<T>, options?: Options): Promise<T>;

/** The part of `node:test`'s context that identifies it. */
export interface TestContext {
  name: string;
  after(hook: () => unknown): void;
  diagnostic(message: string): void;
}

/** What these leave out comes from `exec`, or else has its default. */
export interface Options {
  /** A JSON or YAML seed file, or a seed as an object. */
  seed?: string | { href: string } | Record<string, unknown>;
  /** Where the clock is frozen; by default 2026-01-01T00:00:00Z. */
  now?: Date | string;
  profile?: "documented" | "server";
  /** By default "1.2". */
  apiLevel?: "1.0" | "1.2";
  /** Fail a test that violates the OpenAPI document or meets a difference from the real server. */
  strict?: boolean;
  /** The differences that `strict` allows. */
  acceptDifferences?: string[];
  /** The test's name in reports and sweeps, for runners other than `node:test` and Jest. */
  name?: string;
}

/** An error response. Its message has the server's hint. */
export class MockError extends Error {
  readonly status: number;
}

/** An isolated copy of the mock, with its own data, clock and logs. An error response rejects with a `MockError`. */
export interface World {
  /** The base URL for an SDK, without `/api/v1`. */
  readonly url: string;
  /** The seed's first credential; empty if it has none. */
  readonly apiKey: string;
  readonly apiSecret: string;
  readonly accountId: string;
  /** The operator's login. */
  readonly username: string;
  readonly password: string;

  now(): Promise<Date>;
  /** Sets the clock. An overdue job then runs once; use `advanceTo` to get every run. */
  freeze(at: Date | string): Promise<void>;
  /** Moves the clock by `"7d"`, `"1h30m"` or milliseconds, runs every job that becomes due, and awaits the webhooks. */
  advance(by: string | number): Promise<Advance>;
  advanceTo(to: Date | string): Promise<Advance>;

  /** The jobs of all accounts. */
  jobs(): Promise<Job[]>;
  /** Runs a job now, without changing its schedule. */
  run(job: JobId): Promise<{ state: "success" | "failed"; reason: string | null }>;
  /** What clients sent to the API, oldest first. */
  requests(filters?: { method?: string; path?: string; operation?: string; status?: number }): Promise<Request[]>;
  /** The webhooks that were sent, oldest first. */
  deliveries(filters?: { job?: JobId; executor?: number; outcome?: "success" | "failed" }): Promise<Delivery[]>;
  /** A built-in webhook receiver. The default seed's executor 456 calls `"quickstart"`. */
  sink(name: string): Sink;

  /** Switches on a fault of `scheduler0-mock faults`, such as `fault("status", { status: 503, times: 1 })`. */
  fault(name: string, parameters?: Fault): Promise<void>;
  endFaults(): Promise<void>;

  /**
   * Sends the world's webhooks to a base URL, or one at a time to a `node:http` request listener such as an Express
   * application. Executors keep their path and query, whatever their host. With `path`, the seed's executor 456 calls
   * it, and sends `secret`.
   */
  deliverTo(target: string | RequestListener, path?: string, secret?: string): Promise<void>;

  /** Sends any request of the control API, such as `call("PUT", "tasks", { mode: "manual" })`. */
  call<T = unknown>(method: string, path: string, body?: unknown): Promise<T>;
  /** Calls the Scheduler0 API with the seed's credential and returns `data`. A sweep injects no faults here. */
  api<T = unknown>(method: string, path: string, body?: unknown): Promise<T>;

  /** Deletes the world; with `failed`, prints its report first. Rejects if strict mode fails the test. */
  close(outcome?: { failed?: boolean }): Promise<void>;
}

/** A Scheduler0 job's number, or a Flask-APScheduler job's name such as `"flask:tick"`. */
export type JobId = number | string;

export interface Advance {
  from: string;
  to: string;
  fired: number;
  succeeded: number;
  failed: number;
}

export interface Job {
  id: JobId;
  spec: string;
  /** The schedule in English. */
  words: string;
  data: string;
  timezone: string;
  status: "active" | "inactive";
  projectId: number | null;
  executorId: number | null;
  retryMax: number;
  startDate: string | null;
  endDate: string | null;
  next: string | null;
  /** Why there is no next run. */
  reason: string | null;
}

export interface Request {
  id: number;
  at: string;
  method: string;
  path: string;
  query: string;
  operation: string | null;
  /** Null if no response was sent. */
  status: number | null;
  fault: string | null;
}

export interface Delivery {
  id: number;
  at: string;
  jobIds: JobId[];
  executorId: number | null;
  attempt: number;
  url: string;
  status: number | null;
  outcome: "success" | "failed";
  reason: string | null;
  fault: string | null;
}

export interface Sink {
  /** The address for an executor. */
  readonly url: string;
  /** What has arrived, oldest first. */
  received(): Promise<{ at: string; method: string; path: string; headers: Record<string, string>; body: string }[]>;
  /** Sets the statuses of the next responses. The last one repeats. */
  respond(...statuses: number[]): Promise<void>;
}

/** docs/faults.md explains these, and has the parameters of single faults. */
export interface Fault {
  status?: number;
  delay?: string;
  times?: number;
  after?: number;
  every?: number;
  chance?: number;
  for?: string;
  where?: { method?: string; path?: string; operation?: string; job?: JobId; executor?: number };
  [parameter: string]: unknown;
}
