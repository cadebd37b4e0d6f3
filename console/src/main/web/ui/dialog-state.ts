import type { JSX } from "preact";
import { Store } from "../state/store";

/** The open dialog, or the failure that is shown in its place. */
export const opened = new Store<{ dialog: JSX.Element } | { failure: unknown } | undefined>(undefined);

export function showFailure(failure: unknown): void {
  opened.set({ failure });
}
