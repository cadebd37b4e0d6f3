import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { readTagged } from "../api/http";
import { mutate } from "../api/live";
import { update } from "../api/updates";
import { t } from "../i18n/words";
import { applyEdit, type Edit } from "../ui/conflicts";
import { Form, type FormValues } from "../ui/form";
import { showToast } from "../ui/toast";

/** Changes the settings at a path of the API, starting from the stored ones, and returns the result. */
export async function updateSettings<T>(path: string, change: (current: T) => T): Promise<T> {
  const saved = await update(
    () => readTagged<T>(path),
    (current, ifMatch) => mutate<T>("PUT", path, { body: change(current), ifMatch }),
  );
  showToast(t.saved);
  return saved;
}

interface Props<T> extends Pick<Edit<T>, "show"> {
  path: string;
  stored: T;
  /** The values that the server omits. */
  defaults?: Partial<T>;
  blocked: string | undefined;
  read: (values: FormValues, shown: T) => Partial<T>;
  children: (shown: T) => ComponentChildren;
}

/** A form that stays on its page. It follows the stored settings, except from the first input until the save. */
export function SettingsForm<T extends object>({ path, stored, defaults, blocked, read, show, children }: Props<T>) {
  const element = useRef<HTMLDivElement>(null);
  // The user can go on typing while a save is on its way.
  const isUnsent = useRef(false);
  const [held, setHeld] = useState<T>();
  const [saved, setSaved] = useState<T>();
  useEffect(() => setSaved(undefined), [stored]);
  const shown = held ?? { ...defaults, ...(saved ?? stored) };
  const save = async (values: FormValues) => {
    const edit = { shown, edited: read(values, shown), values, show };
    isUnsent.current = false;
    const result = await updateSettings<T>(path, (current) => applyEdit({ ...defaults, ...current }, edit));
    setSaved(result);
    setHeld(isUnsent.current ? { ...shown, ...edit.edited } : undefined);
    // A field that was typed in ignores its default value until it is reset.
    if (!isUnsent.current) element.current?.querySelector("form")!.reset();
  };
  const hold = () => {
    isUnsent.current = true;
    setHeld(shown);
  };
  return (
    <div ref={element} onInput={hold}>
      <Form action={t.save} blocked={blocked} onSubmit={save}>
        {children(shown)}
      </Form>
    </div>
  );
}
