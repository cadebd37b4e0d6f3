import { VERBS, type Grant, type Verb } from "../../api/rights";
import { Checkbox, ListEditor, RowInput, toggleItem } from "../../ui/fields";
import { t, translate } from "../../i18n/words";

/** Permissions on files, and on raw keys by prefix. */
export interface Permissions {
  grants?: Grant[];
  keys?: { prefix: string; write: boolean }[];
}

export const BLANK_GRANT: Grant = { environment: "", application: "*", file: "*", verbs: ["read"] };

export function GrantList({ grants = [], keys = [] }: Permissions) {
  return (
    <>
      {grants.map(({ environment, application, file, verbs }) => (
        <div>
          <code>
            {environment}/{application}/{file}
          </code>{" "}
          <small>{verbs.map((verb) => translate(t.verbs, verb)).join(", ")}</small>
        </div>
      ))}
      {keys.map(({ prefix, write }) => (
        <div>
          {t.rawKeys} <code>{prefix}*</code> <small>{write ? t.verbs.edit : t.verbs.read}</small>
        </div>
      ))}
    </>
  );
}

interface GrantFieldsProps {
  grants: Grant[];
  verbs?: readonly Verb[];
  onChange: (grants: Grant[]) => void;
}

export function GrantFields({ grants, verbs = VERBS, onChange }: GrantFieldsProps) {
  return (
    <ListEditor label={t.grantsLabel} addLabel={t.addGrant} items={grants} blank={BLANK_GRANT} onChange={onChange}>
      {(grant, set) => (
        <div class="inset stack tight grow">
          <div class="row">
            <RowInput
              label={t.environment}
              value={grant.environment}
              onValue={(value) => set({ environment: value.trim() })}
            />
            /
            <RowInput
              label={t.application}
              value={grant.application}
              onValue={(value) => set({ application: value.trim() })}
            />
            /
            <RowInput label={t.file} value={grant.file} onValue={(value) => set({ file: value.trim() })} />
          </div>
          <div class="row">
            {verbs.map((verb) => (
              <Checkbox
                checked={grant.verbs.includes(verb)}
                onChange={() => set({ verbs: toggleItem(grant.verbs, verb) })}
              >
                {t.verbs[verb]}
              </Checkbox>
            ))}
          </div>
        </div>
      )}
    </ListEditor>
  );
}
