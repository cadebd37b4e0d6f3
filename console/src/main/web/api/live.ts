import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Problem, call, read, responseCaches, toProblem, withQuery, type Query, type RequestOptions } from "./http";
import { isRefusal, reportRead } from "./read-status";

/** The last value that was read, and the failure since then, if any. */
export interface Live<T> {
  value: T | undefined;
  problem: Problem | undefined;
  /** When the value was read. */
  at: Date | undefined;
}

/** The interval for something immutable, such as a release. It is read again only after a failure. */
export const ONCE = Infinity;

const SECONDS = 5;

/** A refresh counts as failed after this time, until its response arrives. */
const OVERDUE_SECONDS = 20;

type UrlFilter = (url: string) => boolean;

const readers = new Set<(isOutdated?: UrlFilter) => void>();

/** Reads everything on the page again. */
export function readAgain(): void {
  readers.forEach((reader) => reader());
}

/** Reads again only the resources on the page whose URLs match. */
export function readOutdated(isOutdated: UrlFilter): void {
  readers.forEach((reader) => reader(isOutdated));
}

/** Sends a write, then refreshes the page's data whether or not it succeeded. */
export function mutate<T>(method: string, path: string, options?: RequestOptions): Promise<T> {
  return call<T>(method, path, options).finally(readAgain);
}

/** Polls a path while the tab is visible. Reads nothing without a path. */
export function useLive<T>(path: string | undefined, query: Query = {}, seconds = SECONDS): Live<T> {
  return useReading(path && withQuery(path, query), (signal) => read<T>(path!, { query, signal }), seconds);
}

/**
 * Polls with a function, one call at a time. A new identity drops the old value; `undefined` reads nothing.
 * The page and its dialog report the read while it is loading or failing, even if the caller uses only the value.
 */
export function useReading<T>(
  identity: unknown,
  load: (signal: AbortSignal) => Promise<T>,
  seconds = SECONDS,
): Live<T> {
  const [state, setState] = useState<Partial<Live<T>> & { identity?: unknown }>({});
  const latest = useRef(load);
  latest.current = load;

  // A layout effect sends the request before the browser draws the empty page.
  useLayoutEffect(() => {
    if (identity === undefined) return;
    const stop = new AbortController();
    const responses = new Map<string, Promise<unknown>>();
    responseCaches.set(stop.signal, responses);
    let timer = 0;
    let expired = false;
    let running = false;
    let requested = false;
    let loaded = false;
    const fail = (failure: unknown) => {
      if (stop.signal.aborted) return;
      const problem = toProblem(failure);
      setState((before) => ({ ...(before.identity === identity && before), identity, problem }));
      reportRead(stop, isRefusal(failure) ? undefined : problem);
    };
    const schedule = (delaySeconds: number) => {
      clearTimeout(timer);
      timer = window.setTimeout(() => request(), delaySeconds * 1000);
    };
    const poll = async () => {
      requested = running;
      if (running || document.hidden || stop.signal.aborted) return;
      // A partial read does not postpone the next full one.
      const full = expired;
      expired = false;
      if (full) {
        clearTimeout(timer);
        responses.clear();
      }
      running = true;
      const overdue = window.setTimeout(
        () => loaded && fail(new Problem(0, "UNREACHABLE", "")),
        OVERDUE_SECONDS * 1000,
      );
      try {
        const value = await latest.current(stop.signal);
        if (stop.signal.aborted) return;
        setState({ identity, value, at: new Date() });
        loaded = true;
        reportRead(stop, undefined);
        if (seconds === ONCE) return responses.clear();
        if (full) schedule(seconds);
      } catch (failure) {
        if (stop.signal.aborted) return;
        fail(failure);
        schedule(isRefusal(failure) && seconds !== ONCE ? seconds : Math.min(seconds, SECONDS));
      } finally {
        clearTimeout(overdue);
      }
      running = false;
      if (requested) void poll();
    };
    const request = (isOutdated?: UrlFilter) => {
      const outdated = isOutdated ? [...responses.keys()].filter(isOutdated) : [];
      outdated.forEach((url) => responses.delete(url));
      expired ||= !isOutdated;
      if (!isOutdated || outdated.length > 0) void poll();
    };
    reportRead(stop, "loading");
    request();
    document.addEventListener("visibilitychange", () => request(), { signal: stop.signal });
    readers.add(request);
    return () => {
      stop.abort();
      clearTimeout(timer);
      readers.delete(request);
      reportRead(stop, undefined);
    };
  }, [identity, seconds]);

  const current = state.identity === identity ? state : {};
  return { value: current.value, problem: current.problem, at: current.at };
}

/** Keeps the previous value on the page while the one for a new identity is loading. */
export function useRetained<T>(live: Live<T>): Live<T> {
  const last = useRef(live);
  if (live.value !== undefined || live.problem) last.current = live;
  return last.current;
}
