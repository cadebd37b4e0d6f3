import { Store, useStore } from "../state/store";
import { Problem } from "./http";

/** The live readers that lack a current response, each with its failure, or with "loading" before the first response. */
const unsettled = new Store(new Map<object, Problem | "loading">());

/** Records the state of a reader. `undefined` means that it has a response, or has stopped. */
export function reportRead(reader: object, state: Problem | "loading" | undefined): void {
  if (unsettled.value.get(reader) === state) return;
  const next = new Map(unsettled.value);
  if (state) next.set(reader, state);
  else next.delete(reader);
  unsettled.set(next);
}

/** Tells a definite result, such as "not found" or "permission denied", from a failure that leaves the result unknown. */
export function isRefusal(failure: unknown): boolean {
  if (!(failure instanceof Problem) || failure.status >= 500) return false;
  return !["UNREACHABLE", "OUTCOME_UNKNOWN", "OVERLOADED", "INTERNAL"].includes(failure.code);
}

/** Returns whether anything on the screen is still loading, and the first failure. */
export function useReadStatus(): { loading: boolean; failure: Problem | undefined } {
  const states = [...useStore(unsettled).values()];
  return { loading: states.includes("loading"), failure: states.find((state) => state !== "loading") };
}
