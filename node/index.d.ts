import type { RequestListener } from "node:http";

/**
 * Creates a world for a `node:test` test and deletes it at the end. If the test fails, it prints what happened there.
 * The world of a suite's `before` lasts until you close it, or until the process ends.
 */
export function newWorld(t: TestContext | SuiteContext | VitestContext, options?: Options): Promise<World>;
/** Creates a world under another test runner. Close it yourself, or declare it with `await using`. */
export function newWorld(options?: Options): Promise<World>;

/** What the package uses of a Vitest test's context. */
export interface VitestContext {
  task: object;
  onTestFinished(hook: () => Promise<void>): void;
}

/** Runs `body` in a new world under any test runner. If it throws, prints what happened in the world. */
export function withWorld<T>(body: (world: World) => T | Promise<T>, options?: Options): Promise<T>;

/** The part of `node:test`'s context that identifies it. */
export interface TestContext {
  name: string;
  after(hook: () => unknown): void;
  diagnostic(message: string): void;
}

/** What `node:test` passes to the `before` hook of a suite. */
export interface SuiteContext {
  name: string;
  signal: { aborted: boolean };
}

/** What these leave out comes from `exec` or the environment, or else has its default. */
export interface Options {
  /** A JSON or YAML seed file, or a seed as an object. */
  seed?: string | { href: string } | Record<string, unknown>;
  /** Where the clock starts; by default 2026-01-01T00:00:00Z. */
  now?: Date | string;
  /** By default "frozen". */
  clock?: "frozen" | "ticking" | "real";
  profile?: "documented" | "lenient" | "realistic" | "server";
  /** Single deviations of the real server, on or off. */
  quirks?: Record<string, boolean>;
  deliveries?: "live" | "simulated";
  /** The runs that an account has a month. */
  executionQuota?: number | "unlimited";
  /** How long a handler may take: `"2m"`, milliseconds or `"none"`. By default 30 s. */
  webhookTimeout?: string | number;
  /** How long a local executor counts as alive after a pull: `"2h"` or milliseconds. By default 5 minutes. */
  leaseTtl?: string | number;
  /** The path of the Flask-APScheduler API; by default "/scheduler". */
  flaskPrefix?: string;
  /** The IANA time zone of its scheduler; by default UTC. */
  flaskTimezone?: string;
  /** The "USER:PASSWORD" that its requests must send. */
  flaskAuth?: string;
  /** The options of its jobs that give none. The grace time is in seconds, or null for no limit. */
  flaskJobDefaults?: { misfireGraceTime?: number | null; maxInstances?: number; coalesce?: boolean };
  /** Its job stores besides "default". */
  flaskJobStores?: string[];
  /** Its executors besides "default". */
  flaskExecutors?: string[];
  /** The faults that are on from the start, by name. */
  faults?: Record<string, Fault>;
  /** By default "1.2". */
  apiLevel?: "1.0" | "1.2";
  /** Gives `Date` the world's time until the world closes, also in handlers. Timers stay real. */
  syncTime?: boolean;
  /** Fail a test that violates the OpenAPI document or meets a difference from the real server. */
  strict?: boolean;
  /** The differences that `strict` allows. */
  acceptDifferences?: string[];
  /** A variant of the sweep that the test always runs under, such as `"response-lost:createJobs"`. */
  variant?: string;
  /** The causes that a sweep accepts in this test, such as `"webhook-twice"`. */
  accept?: string[];
  /** The test's name in reports and sweeps. Worlds with the same name count as one test. */
  name?: string;
}

/** An error response. Its message has the server's hint. */
export class MockError extends Error {
  readonly status: number;
}

// These exist only with some of TypeScript's libraries, and the package must compile without them.
type AsyncDispose = SymbolConstructor extends { asyncDispose: infer Key } ? Key & symbol : never;
type Global<Name extends string> = typeof globalThis extends Record<Name, { prototype: infer T }> ? T : never;

export type FetchHandler = (request: Global<"Request">) => Global<"Response"> | Promise<Global<"Response">>;

/** The part of an `http.Server` that identifies it. */
export interface HttpServer {
  listening: boolean;
  listeners(event: "request"): unknown[];
}

export type Handler = RequestListener | HttpServer | FetchHandler | { fetch: FetchHandler };

/** An isolated copy of the mock, with its own data, clock and logs. An error response rejects with a `MockError`. */
export interface World extends Record<AsyncDispose, () => Promise<void>> {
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
  advance(by: string | number, options?: AdvanceOptions): Promise<Advance>;
  advanceTo(to: Date | string, options?: AdvanceOptions): Promise<Advance>;

  /** The jobs of all accounts. */
  jobs(): Promise<Job[]>;
  /** Runs a job now, without changing its schedule. */
  run(job: JobId): Promise<{ state: "success" | "failed"; reason: string | null }>;
  /** What clients sent to the API, oldest first. */
  requests(
    filters?: LogFilters & { method?: string; path?: string; operation?: string; status?: number },
  ): Promise<Request[]>;
  /** The webhooks that were sent, oldest first. */
  deliveries(
    filters?: LogFilters & { job?: JobId; executor?: number; outcome?: "success" | "failed" },
  ): Promise<Delivery[]>;
  /** One request with the headers and bodies of both messages, by its row or its ID. */
  request(row: number | { id: number }): Promise<Request & { request: Message; answer: Message }>;
  /** The same for a webhook. `answer` is null if the receiver did not respond. */
  delivery(row: number | { id: number }): Promise<Delivery & { request: Message; answer: Message | null }>;
  /** A built-in webhook receiver. The default seed's executor 456 calls `"quickstart"`. */
  sink(name: string): Sink;

  /** Sets how async tasks progress. With "after", each of the states 0 and 1 lasts `delay` on the world's clock. */
  tasks(mode: "immediate" | "manual" | "after", delay?: string | number): Promise<void>;
  /** Sets the state of a task: 1 (in progress), 2 (succeeded) or 3 (failed). Only state 3 takes an output. */
  moveTask(requestId: string, state: 1 | 2 | 3, output?: string): Promise<void>;
  /** Scripts an executor's next attempts, which then send no webhook. Later ones end as `then`, by default "success". */
  outcomes(executor: number, results: (Result | Outcome)[], then?: Result): Promise<void>;
  /** Sends the executor's webhooks again. */
  endOutcomes(executor: number): Promise<void>;
  /** Replaces the stubs of the AI endpoints. The first match wins, and the grammar answers other prompts. */
  prompts(...stubs: Prompt[]): Promise<void>;

  /** Sets what a function of Flask-APScheduler jobs does, such as `"tasks:tea"`. */
  function(name: string, behaviour?: FunctionBehaviour): Promise<void>;
  /** The calls of one function, or of all, oldest first. */
  functionCalls(name?: string): Promise<FunctionCall[]>;

  /** Rejects if `value`, an SDK's result, lacks or changes a field of the latest successful response. */
  checkDecoded(value: unknown, options?: DecodedOptions): Promise<void>;

  /** Switches on a fault of `scheduler0-mock faults`, such as `fault("status", { status: 503, times: 1 })`. */
  fault(name: string, parameters?: Fault): Promise<void>;
  endFaults(): Promise<void>;

  /**
   * Sends the world's webhooks to a base URL, or one at a time to a `node:http` request listener such as an Express
   * application. Executors keep their path and query, whatever their host. With `path`, the seed's executor 456 calls
   * it, and sends `secret`.
   */
  deliverTo(target: string | RequestListener, path?: string, secret?: string): Promise<void>;
  /**
   * The same for an `http.Server`, which need not listen, a fetch handler, or an object with a `fetch` method.
   * Write an inline fetch handler as `{ fetch: (request) => … }`, or give its parameter the type `Request`.
   */
  deliverTo(target: string | Handler, path?: string, secret?: string): Promise<void>;
  /** Sends webhooks to their executors' URLs again. */
  deliverTo(target: null): Promise<void>;
  /**
   * For a fake to call: the handler must not acknowledge a webhook when the call of this name has failed.
   * It does nothing, except that it throws `error` once in a sweep's rerun.
   */
  mustSucceed(name: string, error?: unknown): void;

  /** Returns the world to how it began, with its seed, clock, settings and faults. `deliverTo` stays in effect. */
  reset(): Promise<void>;

  /** Sends any request of the control API, such as `call("PUT", "snapshots/ready")`. */
  call<T = unknown>(method: string, path: string, body?: unknown): Promise<T>;
  /** Calls the Scheduler0 API with the seed's credential and returns `data`. A sweep injects no faults here. */
  api<T = unknown>(method: string, path: string, body?: unknown): Promise<T>;

  /** For a suite's world: a finding fails this `node:test` test, and it gets the report. Call it in `beforeEach`. */
  attach(t: TestContext | SuiteContext): void;
  /** Deletes the world; with `failed`, prints its report first. Rejects if a finding fails the test. */
  close(outcome?: { failed?: boolean }): Promise<void>;
}

/** A Scheduler0 job's number, or a Flask-APScheduler job's name such as `"flask:tick"`. */
export type JobId = number | string;

export interface AdvanceOptions {
  /** Holds the clock at each run of a local executor until its result is reported, for at most the webhook timeout. */
  waitForWorkers?: boolean;
}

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

export interface LogFilters {
  /** Only this many rows, the newest. */
  limit?: number;
  /** Only rows after the one with this ID. */
  since?: number;
  /** Words that must all match, as in the web UI. */
  search?: string;
  /** Waits until this many rows match, for at most `within`, such as `"5s"`. */
  atLeast?: number;
  within?: string;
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
  /** Where the real server would have behaved differently. */
  differences: { name: string; in: "request" | "answer"; pointer: string; sentence: string }[];
  /** Where the request or its response violates the OpenAPI document. */
  violations: { in: string; pointer: string; sentence: string }[];
  /** The input that the server ignored. */
  ignored: { sentence: string }[];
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

/** One half of an exchange, with secrets masked. */
export interface Message {
  /** The names are in lower case. */
  headers: Record<string, string>;
  /** Parsed JSON, any other body as text, or null for none. */
  body: unknown;
  /** The body as text, if it has a number that parsing may change. */
  text?: string;
}

/** How an attempt of a run ends. "live" sends the webhook. */
export type Result = "success" | "failure" | "timeout" | "live";

export interface Outcome {
  result: Result;
  /** The number of attempts that end like this; by default one. */
  times?: number;
  /** How long a success or a failure takes on the world's clock: `"90s"` or milliseconds. */
  delay?: string | number;
}

/** A stub of the AI endpoints. It has either `jobs` or a `decision`. */
export interface Prompt {
  /** The text to match, in which `*` is a wildcard. */
  prompt: string;
  /** Job configurations, such as `{ cronExpression: "0 9 * * 1" }`. Other fields get defaults. */
  jobs?: Record<string, unknown>[];
  decision?: "clarify" | "reject";
  message?: string;
}

export interface FunctionBehaviour {
  /** By default "success". A "missing" function cannot be imported. */
  result?: "success" | "raises" | "missing";
  /** The message of the exception that it raises. */
  message?: string;
  /** How long a call takes on the world's clock: `"90s"` or milliseconds. */
  delay?: string | number;
}

export interface FunctionCall {
  at: string;
  func: string;
  jobId: JobId;
  args: unknown[];
  kwargs: Record<string, unknown>;
}

export interface Received {
  at: string;
  method: string;
  path: string;
  headers: Record<string, string>;
  body: string;
}

export interface Sink {
  /** The address for an executor. */
  readonly url: string;
  /** What has arrived, oldest first. */
  received(): Promise<Received[]>;
  /** The same, as soon as that is `count` requests (1) or more. Rejects after `timeout` (`"5s"`, or milliseconds). */
  wait(count?: number, timeout?: string | number): Promise<Received[]>;
  /** Sets the statuses of the next responses. The last one repeats. */
  respond(...statuses: number[]): Promise<void>;
}

/** The parameters of all faults, which docs/reference/faults.md explains. A duration is a string, such as `"500ms"`. */
export interface Fault {
  /** The name in the catalogue, for a fault that is switched on under a name of your own. */
  fault?: string;
  status?: number;
  /** A string is sent as it is, and any other value as JSON. */
  body?: unknown;
  headers?: Record<string, string | Date>;
  documented?: boolean;
  /** Whole seconds. */
  retryAfter?: number;
  delay?: string;
  jitter?: string;
  by?: string;
  bytes?: number;
  leader?: string;
  output?: string;
  count?: number;
  models?: number;
  times?: number;
  after?: number;
  every?: number;
  chance?: number;
  for?: string;
  where?: { method?: string; path?: string; operation?: string; job?: JobId; executor?: number; task?: string };
  [parameter: string]: unknown;
}

export interface DecodedOptions {
  /** A row of `requests()`, or its ID; by default the latest request that has succeeded. */
  request?: number | { id: number };
  /** The fields that the SDK leaves out on purpose, such as "accountId". */
  ignore?: string | string[];
}
