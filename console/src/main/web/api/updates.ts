// Every update of something that others can change names the revision that it has read.
import { t } from "../i18n/words";
import { invalidInput, read, toProblem, type Tagged } from "./http";
import { mutate } from "./live";

const ATTEMPTS_MAX = 5;

/** Reads the present state of something with its tag. Returns nothing if it has been removed. */
export type Reader<T> = () => Promise<Tagged<T> | undefined>;

/** Returns a reader of something that has its tag in a field, such as an element of a list. */
export function readElement<Body, T extends object>(path: string, find: (body: Body) => T | undefined): Reader<T> {
  return async () => {
    const value = find(await read<Body>(path));
    return value && { value, tag: (value as { etag?: string | null }).etag ?? undefined };
  };
}

/**
 * Makes a write from the present state, and starts again if somebody else has written in between. `write` sends the tag
 * as `ifMatch`. It throws if the state is no longer what the user has decided on.
 */
export async function update<T, R>(
  readCurrent: Reader<T>,
  write: (current: T, ifMatch: string | undefined) => Promise<R>,
): Promise<R> {
  for (let attempt = 1; ; attempt++) {
    const current = await readCurrent();
    if (!current) throw invalidInput(t.removedMeanwhile);
    try {
      return await write(current.value, current.tag);
    } catch (failure) {
      if (!isStale(failure) || attempt === ATTEMPTS_MAX) throw failure;
    }
  }
}

/** Creates something by a PUT, and never replaces it. */
export function create<R>(path: string, name: string, body: object): Promise<R> {
  return mutate<R>("PUT", path, { body, createOnly: true }).catch((failure: unknown) => {
    throw isStale(failure) ? invalidInput(t.alreadyExists(name)) : failure;
  });
}

/** Returns whether the server has refused a write for its `ifMatch` or `createOnly`. */
export function isStale(failure: unknown): boolean {
  const { status, code } = toProblem(failure);
  return status === 412 && code === "CONFLICT";
}
