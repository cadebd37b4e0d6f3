import { Notice } from "./status";
import { Store, useStore } from "./store";

const VISIBLE_MILLIS = 5_000;
const current = new Store<{ text: string } | undefined>(undefined);

/** Reports a successful action for a few seconds. */
export function showToast(text: string): void {
  const toast = { text };
  current.set(toast);
  setTimeout(() => current.value === toast && current.set(undefined), VISIBLE_MILLIS);
}

export function ToastHost() {
  const toast = useStore(current);
  return (
    <div class="toasts" role="status">
      {toast && <Notice tone="done">{toast.text}</Notice>}
    </div>
  );
}
