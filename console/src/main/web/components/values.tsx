import type { KeyChange } from "../api/types";
import { MASK, displayText, displayValue } from "../text/marks";
import { Pill } from "../ui/status";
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
