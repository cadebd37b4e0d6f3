import { Store } from "../state/store";
import { ACCIDENTS, askIfIntended, findAccident } from "./accidents";
import { BASE } from "./base";
import type { CodedWarning } from "./generated";
import { Submission } from "./submissions";
import type { Rollout } from "./types";

/** What the API said instead of an answer. */
export class Problem extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    detail: string,
    readonly next = "",
    /** Whether the write was not stored because it waits for its turn. */
    readonly queued = false,
  ) {
    super(detail);
  }
}

export function toProblem(failure: unknown): Problem {
  return failure instanceof Problem
    ? failure
    : invalidInput(failure instanceof Error ? failure.message : String(failure));
}

/** Returns a problem that the console found without asking the server. */
export function invalidInput(message: string): Problem {
  return new Problem(0, "", message);
}

export type Query = Record<string, string | number | boolean | undefined>;

export interface RequestOptions {
  query?: Query;
  /** Text and bytes are sent as they are, everything else as JSON. */
  body?: unknown;
  /** The release that is edited, or the tag of what was read. Any other state is a conflict. */
  ifMatch?: number | string;
  /** Whether it is a conflict if the resource exists. */
  createOnly?: boolean;
  signal?: AbortSignal;
  /** Who asks, where the session does not say it. */
  token?: string;
  /** Returns the response as a `Uint8Array` instead of parsing it. */
  raw?: boolean;
  /** Receives the warning without a code of a successful response, which is then not added to `writeWarnings`. */
  onWarning?: (warning: string) => void;
  /** Marks a request whose response is a new rollout. If that tests a write, its outcome is reported later. */
  startsRollout?: true;
  /** Marks a request that stores nothing, and receives all its warnings. */
  onPreview?: (warnings: string[]) => void;
}

/** A path of the API, each value in it encoded. */
export function api(parts: TemplateStringsArray, ...values: (string | number)[]): string {
  const path = String.raw({ raw: parts }, ...values.map((each) => encodeURIComponent(String(each))));
  return `${BASE}/api/v1/${path}`;
}

export function withQuery(path: string, query: Query = {}): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query))
    if (value !== undefined && value !== "") search.set(name, String(value));
  return search.size === 0 ? path : `${path}?${search}`;
}

/** What may be read from a node that has no leader; it may be a little old. */
const STALE = /^\/api\/v1\/envs(\/[^/]+\/apps(\/[^/]+\/files(\/[^/]+(\/(releases|diff|gray))?)?)?)?$/;

/** The POST routes that store nothing. */
const WITHOUT_EFFECT = /\/(check|dry-run|draft\/\w+|flags\/evaluate|tune\/backtest)$/;

/** The warnings of writes, until the user dismisses them. */
export const writeWarnings = new Store<string[]>([]);

/** The warnings of the reads on the screen, by their reader and URL. */
export const readWarnings = new Store<{ reader: AbortSignal; url: string; texts: string[] }[]>([]);

function parseWarnings(headers: Headers): CodedWarning[] {
  const header = headers.get("Attune-Coded-Warnings") ?? "[]";
  try {
    return JSON.parse(header) as CodedWarning[];
  } catch {
    // A header that a proxy has truncated must not make a committed write look failed.
    return [{ code: "other", message: header }];
  }
}

function reportReadWarnings(headers: Headers, reader: AbortSignal, url: string): void {
  // The pages show unreachable nodes where their instances are missing.
  const texts = parseWarnings(headers).flatMap(({ code, message }) => (code === "node-unreachable" ? [] : [message]));
  const others = readWarnings.value.filter((each) => each.reader !== reader || each.url !== url);
  if (reader.aborted || (texts.length === 0 && others.length === readWarnings.value.length)) return;
  readWarnings.set(texts.length > 0 ? [...others, { reader, url, texts }] : others);
  reader.onabort = () => readWarnings.set(readWarnings.value.filter((each) => each.reader !== reader));
}

function decodeNote(header: string): string {
  return header.replace(/\\u([0-9a-f]{4})/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
}

function reportWarnings(headers: Headers, isWrite: boolean, { onWarning, onPreview }: RequestOptions): void {
  const warnings = parseWarnings(headers).map(({ message }) => message);
  // The server repeats some coded warnings as notes, in the last values of this header.
  let plain = decodeNote(headers.get("Attune-Warning") ?? "");
  for (const each of warnings) plain = plain === each ? "" : plain.replace(`, ${each}`, "").replace(`${each}, `, "");
  if (plain && onWarning) onWarning(plain);
  else if (plain) warnings.push(plain);
  onPreview?.(warnings);
  // A check repeats while the user types. The vote and the write itself have the same warnings.
  if (isWrite && warnings.length > 0) writeWarnings.set([...new Set([...writeWarnings.value, ...warnings])]);
}

/** The responses that each live reader has requested, by the reader's signal and then by URL. */
export const responseCaches = new WeakMap<AbortSignal, Map<string, Promise<unknown>>>();

/** Reads a resource. A live reader gets its earlier response until it removes that from its cache. */
export function read<T>(path: string, options: RequestOptions = {}): Promise<T> {
  const cache = options.signal && responseCaches.get(options.signal);
  const url = withQuery(path, options.query);
  const response = cache?.get(url) ?? readNewest(path, options);
  cache?.set(url, response);
  return response as Promise<T>;
}

/** Reads what is newest; while the cluster has no leader, what this node has. */
async function readNewest<T>(path: string, options: RequestOptions): Promise<T> {
  try {
    return await call<T>("GET", path, options);
  } catch (failure) {
    if ((failure as Problem).status !== 503 || !STALE.test(path.slice(BASE.length))) throw failure;
    return call<T>("GET", path, { ...options, query: { ...options.query, consistency: "stale" } });
  }
}

/** Like {@link read}, but returns nothing for a resource that does not exist. */
export async function readIfExists<T>(path: string, options?: RequestOptions): Promise<T | undefined> {
  try {
    return await read<T>(path, options);
  } catch (failure) {
    if (toProblem(failure).code === "NOT_FOUND") return undefined;
    throw failure;
  }
}

/** A state of something, and the tag by which an update names it. A node of the previous release sends no tag. */
export interface Tagged<T> {
  value: T;
  tag: string | undefined;
}

/** Reads a resource that has its tag in a header. */
export async function readTagged<T>(path: string, query?: Query): Promise<Tagged<T>> {
  const { body, headers } = await callOnce<T>("GET", path, { query }, false);
  // A proxy that compresses the response makes the tag weak.
  return { value: body, tag: /"(.*)"/.exec(headers.get("ETag") ?? "")?.[1] };
}

const cancelled = () => new Problem(0, "CANCELLED", "");

/** Calls the API. A write is repeated only while it waits for its turn. After any other failure, the user decides. */
export async function call<T>(method: string, path: string, options: RequestOptions = {}): Promise<T> {
  const isWrite = method !== "GET" && !WITHOUT_EFFECT.test(path) && !options.onPreview;
  if (!isWrite) {
    const isPreview = method !== "GET" || options.onPreview;
    return (await callOnce<T>(method, path, options, false, isPreview ? ACCIDENTS : [])).body;
  }
  const submission = Submission.forRequest();
  try {
    const { body, headers } = await callInTurn<T>(method, path, options, submission);
    const started = options.startsRollout && (body as Rollout);
    const address = started ? `${started.environment}/${started.number}` : headers.get("Attune-Rollout");
    if (started && !submission.state.cancelled) {
      if (started.onInconclusive === "proceed") followRollout(address!);
      return body;
    }
    if (address) await awaitOutcome(address, submission);
    if (address || headers.has("Attune-Write")) reportRelease(submission);
    return body;
  } finally {
    if (submission.state.progress) submission.update({ progress: undefined });
  }
}

/** A cancellation lets the attempt in progress end, because only its response says whether it has stored the write. */
async function callInTurn<T>(method: string, path: string, options: RequestOptions, submission: Submission) {
  const accepted = /(\/vote|(?<!\/import)\/check)$/.test(path) ? [...ACCIDENTS] : [];
  for (;;) {
    try {
      return await callOnce<T>(method, path, options, true, accepted);
    } catch (failure) {
      if (!(failure instanceof Problem)) throw failure;
      const accident = findAccident(failure);
      if (accident ? accepted.includes(accident) : !failure.queued) throw failure;
      if (submission.state.cancelled || (accident && !(await askIfIntended(failure)))) throw cancelled();
      if (accident) accepted.push(accident);
      else submission.update({ progress: "turn" });
    }
  }
}

function reportRelease(submission: Submission): void {
  const { cancelled, inDialog, progress } = submission.state;
  if (cancelled) submission.update({ outcome: "too-late" });
  else if (progress && !inDialog) submission.update({ outcome: "released" });
}

/** Reports the steps and the outcome of a write that nobody waits for. The address is `ENV/NUMBER` of its rollout. */
export function followRollout(address: string): void {
  const submission = new Submission();
  void awaitOutcome(address, submission).then(
    () => submission.update({ progress: undefined, outcome: submission.state.cancelled ? "too-late" : "released" }),
    (failure: unknown) => submission.update({ progress: undefined, outcome: { failure } }),
  );
}

async function callOnce<T>(
  method: string,
  path: string,
  options: RequestOptions,
  isWrite: boolean,
  accepted: string[] = [],
) {
  const headers: Record<string, string> = { Accept: options.raw ? "*/*" : "application/json" };
  if (options.ifMatch) headers["If-Match"] = `"${options.ifMatch}"`;
  if (options.createOnly) headers["If-None-Match"] = "*";
  if (accepted.length > 0) headers["Attune-Accept-Warning"] = accepted.join();
  if (options.token) headers["Authorization"] = `Bearer ${options.token}`;
  const text = typeof options.body === "string" || options.body instanceof Uint8Array;
  if (options.body !== undefined) headers["Content-Type"] = text ? "text/plain; charset=utf-8" : "application/json";
  const lost = isWrite ? "OUTCOME_UNKNOWN" : "UNREACHABLE";
  let answer: Response;
  try {
    answer = await fetch(withQuery(path, options.query), {
      method,
      headers,
      body: options.body === undefined ? null : text ? (options.body as BodyInit) : JSON.stringify(options.body),
      signal: options.signal ?? null,
    });
  } catch (failure) {
    if (options.signal?.aborted) throw failure;
    throw new Problem(0, lost, "");
  }

  if (!answer.ok) throw await problem(answer, lost);
  reportWarnings(answer.headers, isWrite, options);
  if (method === "GET" && options.signal && !options.onPreview)
    reportReadWarnings(answer.headers, options.signal, withQuery(path, options.query));
  const content = options.raw ? new Uint8Array(await answer.arrayBuffer()) : await answer.text();
  const body = (typeof content !== "string" ? content : content === "" ? undefined : JSON.parse(content)) as T;
  return { body, headers: answer.headers };
}

/** Waits for the rollout that decides the outcome of a write, given as `ENV/NUMBER`. Fails unless it commits. */
async function awaitOutcome(address: string, submission: Submission): Promise<void> {
  const [environment = "", number = ""] = address.split("/");
  const path = api`envs/${environment}/rollouts/${number}`;
  submission.onCancel = () =>
    void callOnce("POST", `${path}/cancel`, {}, true).catch((failure: unknown) => {
      // It is too late, or the rollout has been stopped. Its outcome says which.
      if (toProblem(failure).code !== "FAILED_PRECONDITION")
        submission.update({ cancelled: false, cancelFailure: failure });
    });
  if (submission.state.cancelled) submission.onCancel();
  const rollout = await pollUntilEnded(path, submission).finally(() => (submission.onCancel = undefined));
  if (rollout.stop?.cause === "cancel") throw cancelled();
  if (rollout.phase === "COMMITTED") {
    if (rollout.onInconclusive === "proceed" && rollout.reason)
      writeWarnings.set([...writeWarnings.value, rollout.reason]);
    return;
  }
  throw new Problem(412, "FAILED_PRECONDITION", describeFailure(rollout));
}

const POLL_RETRY_MILLIS = 1_000;

/** A write goes on whether or not it is followed, so only the loss of access to its rollout ends the polling. */
async function pollUntilEnded(path: string, submission: Submission): Promise<Rollout> {
  let rollout: Rollout | undefined;
  while (!rollout?.ended) {
    try {
      rollout = await call<Rollout>("GET", path, { query: rollout ? { wait: 20, after: rollout.step } : {} });
      submission.update({ rollout, unreachable: false, ...(!rollout.ended && { progress: rollout }) });
    } catch (failure) {
      const { status, message } = toProblem(failure);
      if ([401, 403, 404].includes(status)) throw new Problem(status, "NOT_FOLLOWED", message);
      submission.update({ unreachable: true, progress: rollout ?? "first-poll" });
      await new Promise((resolve) => setTimeout(resolve, POLL_RETRY_MILLIS));
    }
  }
  return rollout;
}

/** Returns the message that a node gives the writer of this failed rollout. */
function describeFailure({ phase, stopped, reason }: Rollout): string {
  if (!stopped) return `${phase === "ABORTED" ? "Nothing was published" : "The write was undone"}: ${reason}`;
  const start = /^(?:(?:in its second test too, )?it was )?stopped (?=on |by )/;
  return start.test(reason) ? reason.replace(start, "Stopped ") : `The write was stopped: ${reason}`;
}

/** @param lost the code of a lost connection */
async function problem(answer: Response, lost: string): Promise<Problem> {
  const said = (await answer.json().catch(() => null)) as { code?: string; detail?: string; next?: string } | null;
  if (said?.code && said.detail !== undefined) {
    return new Problem(answer.status, said.code, said.detail, said.next, answer.headers.has("Attune-Queued"));
  }
  // A proxy answered. With these statuses, the node may have received the request.
  if (answer.status === 502 || answer.status === 504) return new Problem(answer.status, lost, answer.statusText);
  return new Problem(answer.status, answer.status >= 500 ? "UNREACHABLE" : "INTERNAL", answer.statusText);
}
