import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { filePath } from "../../api/files";
import { Problem, read, toProblem } from "../../api/http";
import { checkPermission } from "../../api/rights";
import type { Coordinate } from "../../api/types";
import { ValueChange } from "../../components/values";
import { decodeContent } from "../../text/content";
import { restoreLineEnds } from "../../text/line-ends";
import { lines } from "../../text/lines";
import { displayValue } from "../../text/marks";
import { Button } from "../../ui/button";
import { Snippet } from "../../ui/card";
import { Dialog, openDialog } from "../../ui/dialog";
import { ErrorNotice } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { t } from "../../i18n/words";
import type { KeyRow } from "./key-row";

interface Props {
  file: Coordinate;
  row: KeyRow;
  chosen: boolean;
  locked: boolean;
  forbidden: string | undefined;
  onTyping: (typing: boolean) => void;
  /** Keeps the table as it is while the field is open. */
  hold: () => () => void;
  save: (value: string) => Promise<void>;
}

/** The value of a key. A click turns it into a field. */
export function ValueCell({ file, row, chosen, locked, forbidden, onTyping, hold, save }: Props) {
  const editable = !forbidden && !row.removed && !row.shadowed;
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => setOpen(chosen && editable && !row.secret && !row.change), [chosen]);
  // A field that opened from a link waits for the draft's value.
  const ready = useRef(false);
  ready.current ||= !locked;
  const isField = open && ready.current;
  useLayoutEffect(() => (isField ? hold() : undefined), [isField]);
  if (isField) return <ValueInput row={row} onTyping={onTyping} save={save} close={() => setOpen(false)} />;
  return (
    <>
      <button
        type="button"
        class="key-value"
        title={forbidden ?? t.editNamed(row.key)}
        disabled={!editable || locked}
        onClick={() => setOpen(true)}
      >
        {row.change ? (
          <ValueChange {...row.change} />
        ) : row.unset ? (
          <Pill tone="warning" label={t.secretNotSet} />
        ) : row.value ? (
          <code>{displayValue(row.value)}</code>
        ) : (
          <small>{t.emptyValue}</small>
        )}
      </button>
      {row.secret && !row.unset && !row.change && !row.shadowed && (
        <RevealButton file={file} name={row.key} profile={row.profile} />
      )}
    </>
  );
}

/** Applies its value on Enter or when it loses the focus. Escape cancels, and Shift+Enter starts a new line. */
function ValueInput({ row, onTyping, save, close }: Pick<Props, "row" | "onTyping" | "save"> & { close: () => void }) {
  const [initial] = useState(row.secret ? "" : row.value);
  const [value, setValue] = useState(initial);
  const [problem, setProblem] = useState<Problem>();
  const [saving, setSaving] = useState(false);
  const input = useRef<HTMLTextAreaElement>(null);
  const closed = useRef(false);
  useLayoutEffect(() => {
    input.current!.focus();
    input.current!.select();
    return () => {
      closed.current = true;
      onTyping(false);
    };
  }, []);

  const commit = () => {
    if (closed.current || saving) return;
    if (value === initial) return close();
    setSaving(true);
    setProblem(undefined);
    void save(value)
      .then(close, (failure) => setProblem(toProblem(failure)))
      .finally(() => setSaving(false));
  };
  const press = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    if (event.key === "Escape") close();
    if (event.key !== "Enter" || event.shiftKey) return;
    event.preventDefault();
    input.current!.blur();
  };
  return (
    <div class="stack tight">
      <textarea
        ref={input}
        class={`value-input code ${row.secret ? "concealed" : ""}`}
        rows={Math.min(8, Math.max(lines(value).length, Math.ceil(value.length / 36)))}
        spellcheck={false}
        readOnly={saving}
        aria-label={row.key}
        aria-invalid={problem !== undefined}
        placeholder={row.secret ? t.newSecret : undefined}
        value={lines(value).join("\n")}
        onBlur={commit}
        onKeyDown={press}
        onInput={(event) => {
          setValue(restoreLineEnds(initial, event.currentTarget.value));
          onTyping(true);
        }}
      />
      {problem && <ErrorNotice problem={problem} />}
    </div>
  );
}

function RevealButton({ file, name, profile }: { file: Coordinate; name: string; profile?: string }) {
  const reveal = async () => {
    const bytes = await read<Uint8Array>(filePath(file), {
      query: { cluster: file.cluster, secrets: "reveal", key: name, profile },
      raw: true,
    });
    openDialog(
      <Dialog title={name}>
        <Snippet text={decodeContent(bytes).text} />
        <small>{t.revealAudited}</small>
      </Dialog>,
    );
  };
  return <Button label={t.reveal} blocked={checkPermission(file, "read-secret")} onClick={reveal} />;
}
