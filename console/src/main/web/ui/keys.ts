import { useLayoutEffect, useRef } from "preact/hooks";
import { preferences } from "../state/preferences";

/** Binds shortcuts. `Mod+k` is Ctrl or Command with K. A bare letter such as `e` works only outside fields. */
export function useKeys(keys: Record<string, () => void>): void {
  const now = useRef(keys);
  now.current = keys;
  useLayoutEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      const held = event.ctrlKey || event.metaKey;
      const act = now.current[(held ? "Mod+" : "") + event.key];
      if (!act || event.altKey || event.isComposing || document.querySelector("dialog[open]")) return;
      if (!held && (writes(event) || !preferences.shortcuts)) return;
      event.preventDefault();
      act();
    };
    addEventListener("keydown", pressed);
    return () => removeEventListener("keydown", pressed);
  }, []);
}

function writes(event: KeyboardEvent): boolean {
  const target = event.composedPath()[0];
  return (
    target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))
  );
}
