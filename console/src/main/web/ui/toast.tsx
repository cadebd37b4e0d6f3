import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { writeWarnings } from "../api/http";
import { t } from "../i18n/words";
import { Button } from "./button";
import { Notice } from "./status";
import { Warnings } from "./warnings";
import { Store, useStore } from "../state/store";
import { refusal } from "./dialog-state";

const VISIBLE_MILLIS = 5_000;
const current = new Store<{ text: string; warning?: string } | undefined>(undefined);

/** Reports a successful action for a few seconds, or for longer with a warning. */
export function showToast(text: string, warning?: string): void {
  const toast = { text, warning };
  current.set(toast);
  setTimeout(() => current.value === toast && current.set(undefined), VISIBLE_MILLIS * (warning ? 4 : 1));
}

function dismissWarnings(): void {
  writeWarnings.set([]);
}

export function ToastHost({ children }: { children?: ComponentChildren }) {
  const toast = useStore(current);
  const warnings = useStore(writeWarnings);
  const reason = useStore(refusal);

  // They must not outlast a logout.
  useEffect(() => dismissWarnings, []);
  return (
    <div class="toasts" role="status">
      {toast && (
        <Notice tone={toast.warning ? "warning" : "done"}>
          <strong>{toast.text}</strong>
          {toast.warning && <span class="block">{toast.warning}</span>}
        </Notice>
      )}
      {reason && <Notice tone="warning">{reason}</Notice>}
      {children}
      <Warnings of={warnings} action={<Button label={t.close} onClick={dismissWarnings} />} />
    </div>
  );
}
