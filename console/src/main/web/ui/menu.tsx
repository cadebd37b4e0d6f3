import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { t } from "../i18n/words";
import { Icon } from "./icon";

/** A button that opens a list of buttons or links. Without a label it is the "more actions" menu. */
export function Menu({ label, children }: { label?: ComponentChildren; children: ComponentChildren }) {
  const [open, setOpen] = useState(false);
  const trigger = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const dismiss = (event: MouseEvent) => {
      if (!event.composedPath().includes(trigger.current!)) setOpen(false);
    };
    addEventListener("click", dismiss);
    return () => removeEventListener("click", dismiss);
  }, []);
  const escape = (event: KeyboardEvent) => {
    if (event.key !== "Escape") return;
    setOpen(false);
    trigger.current?.focus();
  };
  return (
    <div class="menu" onKeyDown={escape}>
      <button
        type="button"
        class="button"
        ref={trigger}
        aria-expanded={open}
        aria-label={label ? undefined : t.moreActions}
        onClick={() => setOpen(!open)}
      >
        {label}
        <Icon name={label ? "expand" : "more"} />
      </button>
      {open && <div class="menu-items">{children}</div>}
    </div>
  );
}
