import type { JSX } from "preact";
import { Store } from "../state/store";

/** The open dialog, or the failure that is shown in its place. `once` marks a dialog that cannot be opened again. */
export const opened = new Store<
  { dialog: JSX.Element; back?: JSX.Element; once?: true } | { failure: unknown } | undefined
>(undefined);

/** Why the button that the user has just pressed is blocked. */
export const refusal = new Store<string | undefined>(undefined);

const REFUSAL_MILLIS = 5_000;
let refusalTimer = 0;

export function showRefusal(reason: string): void {
  refusal.set(reason);
  clearTimeout(refusalTimer);
  refusalTimer = window.setTimeout(() => refusal.set(undefined), REFUSAL_MILLIS);
}

export function showFailure(failure: unknown): void {
  opened.set({ failure });
}
