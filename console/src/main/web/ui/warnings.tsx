import type { ComponentChildren } from "preact";
import { localize } from "../i18n/server";
import { Notice } from "./status";

/** The server's warnings, one on each line. */
export function Warnings({ of = [], action }: { of: string[] | undefined; action?: ComponentChildren }) {
  if (of.length === 0) return null;
  return (
    <Notice tone="warning" action={action}>
      {of.map((text) => (
        <span class="block">{localize(text)}</span>
      ))}
    </Notice>
  );
}
