import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { t } from "../i18n/words";
import { Button } from "./button";

interface CardProps {
  title?: ComponentChildren;
  /** Follows the title. */
  extra?: ComponentChildren;
  actions?: ComponentChildren;
  padded?: boolean;
  children?: ComponentChildren;
}

export function Card({ title, extra, actions, padded, children }: CardProps) {
  return (
    <section class="card">
      {(title || extra || actions) && (
        <header class="row">
          {title && <h2>{title}</h2>}
          {extra}
          {actions && <div class="row end">{actions}</div>}
        </header>
      )}
      {padded ? <div class="stack padded">{children}</div> : children}
    </section>
  );
}

/** A key figure with a label and a remark. */
export function Stat({
  label,
  value,
  children,
}: {
  label: string;
  value: string | number | undefined;
  children?: ComponentChildren;
}) {
  return (
    <div class="card stat">
      <small>{label}</small>
      <strong>{value ?? "–"}</strong>
      <small>{children}</small>
    </div>
  );
}

/** An empty state: one sentence, and at most one button. */
export function Empty({ text, children }: { text: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <p>{text}</p>
      {children}
    </div>
  );
}

/** Code with a copy button. */
export function Snippet({ text }: { text: string }) {
  const [copied, setCopied] = useState<string>();
  const copy = async () => {
    await navigator.clipboard.writeText(text);
    setCopied(text);
  };
  return (
    <div class="snippet">
      <pre>{text}</pre>
      <Button iconOnly icon={copied === text ? "done" : "copy"} label={t.copy} onClick={copy} />
    </div>
  );
}
