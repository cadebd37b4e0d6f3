import { Fragment, type ComponentChildren, type JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { accidents } from "../api/accidents";
import { toProblem } from "../api/http";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { Button } from "./button";
import { opened } from "./dialog-state";
import { Field } from "./fields";
import { Form, FormValues, type FormProps } from "./form";
import { ErrorNotice } from "./shown";
import { FailedReadNotice, LoadingLabel, ReadWarnings } from "./read-status";
import { useStore } from "../state/store";
import { Submission, submissions } from "../api/submissions";
import { Stages } from "./stages";
import { Notice } from "./status";

/** Shows a dialog in place of the one that is open. If the user dismisses it, `back` opens. */
export function openDialog(dialog: JSX.Element, back?: JSX.Element): void {
  opened.set({ dialog, back });
}

function dismissDialog(): void {
  const back = opened.value && "dialog" in opened.value && opened.value.back;
  opened.set(back ? { dialog: back } : undefined);
}

export function closeDialog(): void {
  opened.set(undefined);
}

export function DialogHost() {
  return (
    <>
      <OpenedDialog />
      <AccidentDialog />
    </>
  );
}

/** Asks whether a refused write is intended. It covers the form that sent the write, which keeps its input. */
function AccidentDialog() {
  const [accident] = useStore(accidents);
  if (!accident) return null;
  const decline = () => accident.answer(false);
  return (
    <Dialog key={accident} title={t.isThisIntended} close={decline}>
      <Form danger action={t.goOnAnyway} onSubmit={() => accident.answer(true)} onCancel={decline}>
        <p>{localize(accident.message)}</p>
      </Form>
    </Dialog>
  );
}

function OpenedDialog() {
  const shown = useStore(opened);
  if (!shown) return null;
  return (
    <Fragment key={shown}>
      {"dialog" in shown ? (
        shown.dialog
      ) : (
        <Dialog title={t.actionFailed}>
          <ErrorNotice problem={toProblem(shown.failure)} />
        </Dialog>
      )}
    </Fragment>
  );
}

interface DialogProps {
  title: string;
  kind?: "large" | "palette";
  close?: () => void;
  children: ComponentChildren;
}

/** A modal dialog. The focus starts at the element with the class `first`, else at the first field. */
export function Dialog({ title, kind, close = closeDialog, children }: DialogProps) {
  const element = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = element.current!;
    const opener = document.activeElement as HTMLElement | null;
    dialog.showModal();
    const first = dialog.querySelector<HTMLElement>(".first") ?? dialog.querySelector("input, select, textarea");
    first?.focus({ preventScroll: true });
    return () => queueMicrotask(() => opener?.focus({ preventScroll: true }));
  }, []);
  return (
    <dialog
      ref={element}
      class={kind}
      aria-label={title}
      onClose={close}
      onClick={(event) => kind === "palette" && event.target === element.current && close()}
    >
      <header class="row">
        <h2 class="grow">{title}</h2>
        <LoadingLabel />
        <Button iconOnly icon="close" label={t.close} onClick={close} />
      </header>
      <div class="stack">
        {kind !== "palette" && <FailedReadNotice />}
        {kind !== "palette" && <ReadWarnings />}
        {children}
      </div>
    </dialog>
  );
}

/** Returns a test of whether the dialog that is open now is still open. A write can outlast it, and must then not change the page. */
export function watchDialog(): () => boolean {
  const self = opened.value;
  return () => opened.value === self;
}

/**
 * A form in a dialog. It closes after a successful submit, unless the submit has opened another dialog.
 * Cancel also cancels a submitted write. If the dialog is closed in another way, the write goes on.
 */
export function FormDialog({ title, large, onSubmit, ...form }: FormProps & { title: string; large?: boolean }) {
  const running = useRef<Submission>();
  useStore(submissions);
  useLayoutEffect(() => () => running.current?.update({ inDialog: false }), []);
  const submit = async (values: FormValues) => {
    const isOpen = watchDialog();
    const submission = (running.current = new Submission());
    submission.update({ inDialog: true });
    try {
      await submission.send(() => onSubmit(values));
      if (isOpen()) closeDialog();
    } catch (failure) {
      if (isOpen()) throw failure;
      submission.update({ outcome: { failure } });
    }
  };
  const { progress, unreachable } = running.current?.state ?? {};
  const close = () => (running.current?.state.progress ? closeDialog() : dismissDialog());
  const cancel = () => {
    running.current?.cancel();
    close();
  };
  return (
    <Dialog title={title} kind={large ? "large" : undefined} close={close}>
      <Form
        {...form}
        onSubmit={submit}
        onCancel={cancel}
        progress={
          progress === "turn" ? (
            <Notice tone="active">{t.waitingForCanary}</Notice>
          ) : (
            progress && (
              <>
                {progress !== "first-poll" && <Stages rollout={progress} />}
                {unreachable && <Notice tone="warning">{t.writeUnreachable}</Notice>}
              </>
            )
          )
        }
      />
    </Dialog>
  );
}

interface Confirmation {
  action: string;
  effect: string;
  asksReason?: boolean;
  run: (reason: string) => unknown;
}

/** Names the effect of a destructive action, and runs it after a confirmation. */
export function confirmAction({ action, effect, asksReason, run }: Confirmation): void {
  openDialog(
    <FormDialog title={action} action={action} danger onSubmit={(values) => run(values.text("reason"))}>
      <p>{effect}</p>
      {asksReason && <Field name="reason" label={t.reason} maxLength={500} />}
    </FormDialog>,
  );
}
