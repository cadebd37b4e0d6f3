import type { ComponentChildren } from "preact";
import { Icon } from "./icon";

export type Tone = "done" | "active" | "warning" | "failed" | "idle" | "reverted" | "tuned";

export interface Status {
  tone: Tone;
  label: string;
}

/** Shows a state by icon, word and color, never by color alone. */
export function Pill({ tone, label, hint }: Status & { hint?: string }) {
  return (
    <span class="pill" data-tone={tone} title={hint}>
      <Icon name={tone} />
      {label}
    </span>
  );
}

/** A number next to a heading, tab or link. Zero is not shown. */
export function Count({ of }: { of: number | undefined }) {
  return of ? <span class="count">{of.toLocaleString("en")}</span> : null;
}

interface NoticeProps {
  tone: Tone;
  action?: ComponentChildren;
  children: ComponentChildren;
}

/** A banner with an optional action. */
export function Notice({ tone, action, children }: NoticeProps) {
  return (
    <div class="notice" data-tone={tone}>
      <Icon name={tone} />
      <p class="grow">{children}</p>
      {action}
    </div>
  );
}
