import { useState } from "preact/hooks";
import { showFailure, showRefusal } from "./dialog-state";
import { Icon, type IconName } from "./icon";

export interface ButtonProps {
  label: string;
  icon?: IconName;
  /** Shows only the icon. The label becomes the tooltip and the accessible name. */
  iconOnly?: boolean;
  kind?: "primary" | "danger" | "plain";
  /** Disables the button and says why, for example which permission is missing. */
  blocked?: string | false;
  disabled?: boolean;
  submit?: boolean;
  href?: string;
  /** If this returns a promise, the button is disabled until it settles, and a failure is shown. */
  onClick?: () => unknown;
}

export function Button({ label, icon, iconOnly, kind, blocked, disabled, submit, href, onClick }: ButtonProps) {
  const [busy, setBusy] = useState(false);
  const content = (
    <>
      {icon && <Icon name={icon} />}
      {!iconOnly && label}
    </>
  );
  const name = iconOnly ? label : undefined;
  const shared = { class: `button ${kind ?? (iconOnly ? "plain" : "")}`, title: blocked || name, "aria-label": name };
  if (href && !blocked)
    return (
      <a {...shared} href={href}>
        {content}
      </a>
    );

  const click = () => {
    const result = onClick?.();
    if (!(result instanceof Promise)) return;
    setBusy(true);
    void result.catch(showFailure).finally(() => setBusy(false));
  };
  return (
    <button
      {...shared}
      type={submit ? "submit" : "button"}
      disabled={busy || disabled || Boolean(blocked)}
      onClick={click}
      // A touch screen has no tooltips, and a disabled button gets no clicks.
      onPointerUp={blocked ? () => showRefusal(blocked) : undefined}
    >
      {content}
    </button>
  );
}

interface SegmentsProps<T extends string> {
  label: string;
  options: Partial<Record<T, string>>;
  value: T;
  onChange: (value: T) => void;
}

/** Selects one of a few options. */
export function Segments<T extends string>({ label, options, value, onChange }: SegmentsProps<T>) {
  return (
    <div class="segments" role="group" aria-label={label}>
      {(Object.keys(options) as T[]).map((option) => (
        <button type="button" key={option} aria-pressed={option === value} onClick={() => onChange(option)}>
          {options[option]}
        </button>
      ))}
    </div>
  );
}
