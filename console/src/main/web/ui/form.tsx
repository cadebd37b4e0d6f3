import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { Problem, toProblem } from "../api/http";
import { t } from "../i18n/words";
import { Button } from "./button";
import { ConflictChoices, EditConflict } from "./conflicts";
import { ErrorNotice } from "./shown";

/** The submitted fields of a form, by name. */
export class FormValues {
  constructor(private readonly data: FormData) {}

  /** Returns the values of all fields with this name, exactly as they were entered. */
  all(name: string): string[] {
    return this.data.getAll(name).filter((value) => typeof value === "string");
  }

  text(name: string): string {
    return this.all(name)[0]?.trim() ?? "";
  }

  number(name: string): number {
    return Number(this.text(name));
  }

  has(name: string): boolean {
    return this.data.has(name);
  }

  list(name: string): string[] {
    return splitList(this.text(name));
  }
}

/** Splits at commas, including the Chinese one. */
export function splitList(text: string): string[] {
  return text
    .split(/[,，]/)
    .map((item) => item.trim())
    .filter(Boolean);
}

export interface FormProps {
  /** The label of the submit button. */
  action: string;
  danger?: boolean;
  /** Why the form cannot be submitted. */
  blocked?: string | false;
  /** Stays visible beside the button while a long form scrolls. */
  hint?: string | false;
  /** What this throws is shown, and the input stays. */
  onSubmit: (values: FormValues) => unknown;
  onCancel?: () => void;
  /** Is shown in place of the fields while the submitted write waits. */
  progress?: ComponentChildren;
  children: ComponentChildren;
}

export function Form({ action, danger, blocked, hint, onSubmit, onCancel, progress, children }: FormProps) {
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<Problem>();
  const submit = async (event: JSX.TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (busy || blocked) return;
    setBusy(true);
    setProblem(undefined);
    try {
      await onSubmit(new FormValues(new FormData(event.currentTarget)));
    } catch (failure) {
      setProblem(toProblem(failure));
    }
    setBusy(false);
  };
  const submitByKey = (event: JSX.TargetedKeyboardEvent<HTMLFormElement>) => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    if (!event.repeat) event.currentTarget.requestSubmit();
  };
  return (
    <form
      class={progress ? "stack waiting-write" : "stack"}
      onSubmit={(event) => void submit(event)}
      onKeyDown={submitByKey}
    >
      {children}
      {problem instanceof EditConflict && <ConflictChoices conflict={problem} />}
      <div class="form-actions stack tight">
        {progress}
        {problem && <ErrorNotice problem={problem} />}
        <div class="row end">
          {(progress || blocked || hint) && <small class="grow">{progress ? t.goesOnIfClosed : blocked || hint}</small>}
          {onCancel && <Button label={t.cancel} onClick={onCancel} />}
          {!progress && (
            <Button submit label={action} kind={danger ? "danger" : "primary"} disabled={busy} blocked={blocked} />
          )}
        </div>
      </div>
    </form>
  );
}
