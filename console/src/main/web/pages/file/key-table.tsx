import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { editKeys, maskNewSecrets, parseKeys, type KeyEdit, type KeyEntry } from "../../api/files";
import { invalidInput } from "../../api/http";
import { ONCE, useReading } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { KeyChange } from "../../api/types";
import type { Editing } from "../../release/editing";
import { MARK } from "../../text/marks";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, openDialog } from "../../ui/dialog";
import { Field, Filter, Select, matchesFilter } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { ErrorNotice } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { t } from "../../i18n/words";
import { KeyEffects, LastChange, useKeyFacts } from "./key-facts";
import type { KeyRow } from "./key-row";
import { undoRow } from "./undo";
import { ValueCell } from "./value-cell";
import { ExposedNotice } from "./exposed-notice";

interface Props {
  editing: Editing;
  /** The keys of the release that the draft was made from. */
  released: KeyEntry[];
  /** Whether those keys are still the ones of the release before. */
  loading: boolean;
  /** The changes that the server found. Only these show that a secret has changed. */
  changes: KeyChange[];
  switcher: ComponentChildren;
  /** The key that the address names. Its value opens for editing. */
  chosen: string;
  onTyping: (typing: boolean) => void;
}

const PORTION = 100;

/** The keys of a file with their comments and status. The server makes every edit. */
export function KeyTable({ editing, released, loading, changes, switcher, chosen, onTyping }: Props) {
  const { file, content } = editing.draft;
  const parsing = useReading(
    editing.changed ? content : undefined,
    async (signal) => parseKeys(file, (await maskNewSecrets(file, content, signal)) ?? content, signal),
    ONCE,
  );
  const drafted = useRef(released);
  drafted.current = editing.changed ? (parsing.value?.keys ?? drafted.current) : released;
  // A release needs the value of a new secret, so its key joins the draft only with one.
  const [blanks, setBlanks] = useState<string[]>([]);
  const rows = useMemo(
    () => [...toBlankRows(blanks), ...joinRows(released, drafted.current, changes)],
    [released, drafted.current, changes.length, blanks],
  );
  const [filter, setFilter] = useState("");
  useLayoutEffect(() => setFilter(rows.findIndex((row) => row.key === chosen) >= PORTION ? chosen : ""), [chosen]);
  const facts = useKeyFacts(file, editing.draft.base.release);
  const forbidden = checkPermission(file, "edit");
  const outdated = editing.changed && !parsing.value;
  const edit = (change: KeyEdit) => editing.apply((latest) => editKeys(file, latest, [change]));
  // Removing a list element renumbers the others, so no row is edited until the table shows the new numbers.
  const [renumbering, setRenumbering] = useState(false);
  const lockDuring = (work: Promise<void>) => {
    setRenumbering(true);
    return work.finally(() => setRenumbering(false));
  };
  const dropBlank = (key: string) => setBlanks((all) => all.filter((each) => each !== key));
  const add = async (change: KeyEdit) => {
    if (change.value !== MARK) await edit(change);
    dropBlank(change.key);
    if (change.value === MARK) setBlanks((all) => [...all, change.key]);
  };
  const remove = ({ key, profile, blank }: KeyRow) =>
    blank ? dropBlank(key) : lockDuring(edit({ key, profile, remove: true }));
  const undo = (row: KeyRow) =>
    lockDuring(editing.apply((latest) => undoRow({ ...editing.draft, content: latest }, released, row)));
  const locked = renumbering || outdated || loading;

  const columns: Column<KeyRow>[] = [
    {
      title: t.key,
      cell: ({ key, profile, comment }) => (
        <>
          <code>{key}</code> {profile && <span class="count">{profile}</span>}
          <small class="block">{comment}</small>
        </>
      ),
    },
    {
      title: t.value,
      cell: (row) => (
        <>
          <ValueCell
            file={file}
            row={row}
            locked={locked}
            forbidden={forbidden}
            chosen={row.key === chosen && !row.profile}
            onTyping={onTyping}
            hold={editing.hold}
            save={(value) =>
              row.blank
                ? add({ key: row.key, value: MARK + value })
                : edit({ key: row.key, profile: row.profile, value })
            }
          />
          {!row.change && facts.lastChanges.get(row.key)?.policy && <Pill tone="tuned" label={t.autoTuned} />}
        </>
      ),
    },
    { title: t.inInstances, cell: (row) => <KeyEffects row={row} facts={facts} /> },
    {
      title: t.lastChange,
      kind: "narrow soft",
      cell: (row) =>
        row.change ? (
          <>
            {t.yourEdit}{" "}
            {!row.shadowed && (
              <Button
                iconOnly
                icon="reverted"
                label={t.undoNamed(row.key)}
                blocked={forbidden}
                disabled={locked}
                onClick={() => undo(row)}
              />
            )}
          </>
        ) : (
          !row.profile && <LastChange file={file} name={row.key} facts={facts} />
        ),
    },
    {
      kind: "actions",
      cell: (row) =>
        !row.removed &&
        !row.shadowed && (
          <>
            {!row.secret && row.value && !row.value.includes("${") && row.type !== "list" && (
              <Button
                iconOnly
                icon="access"
                label={t.markSecret(row.key)}
                blocked={forbidden}
                disabled={locked}
                onClick={() => edit({ key: row.key, profile: row.profile, value: MARK + row.value, type: "string" })}
              />
            )}
            <Button
              iconOnly
              icon="delete"
              label={t.removeNamed(row.key)}
              blocked={forbidden}
              disabled={locked}
              onClick={() => remove(row)}
            />
          </>
        ),
    },
  ];
  return (
    <Card
      extra={
        <>
          {switcher}
          <Filter label={t.filterKeys} value={filter} onChange={setFilter} />
        </>
      }
      actions={
        <Button
          icon="add"
          label={t.addKey}
          blocked={forbidden}
          onClick={() => openDialog(<AddKeyDialog existing={drafted.current} add={add} />)}
        />
      }
    >
      {released.some((entry) => entry.secret) && <ExposedNotice file={file} release={editing.current.release} />}
      {parsing.problem ? (
        <ErrorNotice problem={parsing.problem} />
      ) : (
        <div class="keys editable">
          <Table
            dense
            rows={filter ? rows.filter(({ key, value, comment }) => matchesFilter(filter, key, value, comment)) : rows}
            columns={columns}
            rowKey={(row) => row.id}
            portion={PORTION}
            empty={t.noKeys}
          />
        </div>
      )}
    </Card>
  );
}

function toRows(entries: KeyEntry[]): KeyRow[] {
  const later = new Map<string, number>();
  return entries
    .toReversed()
    .map((entry) => {
      const name = `${entry.profile}\n${entry.key}`;
      const count = later.get(name) ?? 0;
      later.set(name, count + 1);
      return { ...entry, id: `${count}\n${name}`, shadowed: count > 0 };
    })
    .reverse();
}

function toBlankRows(keys: string[]): KeyRow[] {
  const place = { profile: "", comment: "", line: 0, column: 0, endLine: 0, endColumn: 0 };
  return keys.map((key) => ({
    ...place,
    key,
    id: key,
    value: "",
    type: "string",
    secret: true,
    unset: true,
    shadowed: false,
    blank: true,
  }));
}

function joinRows(released: KeyEntry[], drafted: KeyEntry[], changes: KeyChange[]): KeyRow[] {
  if (released === drafted) return toRows(released);
  const remaining = new Map(toRows(released).map((row) => [row.id, row]));
  const changed = new Set(changes.map(({ key, profile = "" }) => `${profile} ${key}`));
  const rows = toRows(drafted).map((row) => {
    const before = remaining.get(row.id)?.value;
    remaining.delete(row.id);
    return before !== row.value || (row.secret && changed.has(`${row.profile} ${row.key}`))
      ? { ...row, change: { before, after: row.value } }
      : row;
  });
  return [...rows, ...[...remaining.values()].map((row) => ({ ...row, removed: true, change: { before: row.value } }))];
}

function AddKeyDialog({ existing, add }: { existing: KeyEntry[]; add: (edit: KeyEdit) => Promise<void> }) {
  const [type, setType] = useState("auto");
  const submit = (values: FormValues) => {
    const key = values.text("key");
    const [value = ""] = values.all("value");
    if (existing.some((entry) => entry.key === key && !entry.profile)) throw invalidInput(t.alreadyExists(key));
    return add(
      type === "secret" ? { key, value: MARK + value } : { key, value, type: type === "auto" ? undefined : type },
    );
  };
  return (
    <FormDialog title={t.addKey} action={t.addToDraft} onSubmit={submit}>
      <Field name="key" required class="code" label={t.key} help={t.keyHelp} />
      <Select<string> label={t.type} value={type} onChange={setType} options={t.valueTypes} />
      <label class="field">
        <span>{t.value}</span>
        <textarea name="value" class={`code ${type === "secret" ? "concealed" : ""}`} spellcheck={false} />
      </label>
    </FormDialog>
  );
}
