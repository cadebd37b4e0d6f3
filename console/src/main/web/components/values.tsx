import type { RollbackPlanFile } from "../api/generated";
import type { KeyChange } from "../api/types";
import { MASK, displayText, displayValue } from "../text/marks";
import { Notice, Pill } from "../ui/status";
import { Table } from "../ui/table";
import { t } from "../i18n/words";

/** An old and a new value. An absent side means that the key was added or removed. */
export function ValueChange({ before, after }: Omit<KeyChange, "key">) {
  return (
    <span class="value-change">
      {before !== undefined && <del>{displayValue(before) || t.emptyValue}</del>}
      {before !== undefined && after !== undefined && " "}
      {after !== undefined && <ins>{displayValue(after) || t.emptyValue}</ins>}
    </span>
  );
}

/** The changed keys, with their old and new values. */
export function Values({ keys, emergencies }: { keys: KeyChange[]; emergencies?: string[] }) {
  if (keys.length === 0) return null;
  const describe = ({ before, after }: KeyChange) => {
    if (before === undefined) return t.keyAdded;
    if (after === undefined) return t.keyRemoved;
    return displayText(after).includes(MASK) && t.secretChanged;
  };
  return (
    <div class="values">
      <Table
        dense
        rows={keys}
        columns={[
          {
            cell: ({ key, profile }) => (
              <>
                <code>{key}</code> {profile && <span class="count">{profile}</span>}
                {emergencies?.includes(key) && <Pill tone="warning" label={t.emergencyValue} />}
              </>
            ),
          },
          { cell: ({ before, after }) => <ValueChange before={before} after={after} /> },
          { kind: "narrow soft", cell: describe },
        ]}
      />
    </div>
  );
}

/** A short diff from the server: the changed keys, or else the changed lines. */
export function ChangedEntries({
  keys,
  lines,
  omitted,
  emergencies,
}: Pick<RollbackPlanFile, "keys" | "lines" | "omitted" | "emergencies">) {
  return (
    <>
      <Values keys={keys} emergencies={emergencies ?? []} />
      {lines.length > 0 && (
        <Table
          dense
          rows={lines}
          columns={[
            {
              cell: ({ kind, text }) => (
                <ValueChange {...{ [kind === "added" ? "after" : "before"]: text.trimEnd() }} />
              ),
            },
          ]}
        />
      )}
      {omitted > 0 && <Notice tone="active">{t.furtherEntries(omitted)}</Notice>}
    </>
  );
}
