import { useState } from "preact/hooks";
import { api } from "../../api/http";
import { mutate } from "../../api/live";
import { readElement, update } from "../../api/updates";
import { applyEdit } from "../../ui/conflicts";
import { FormDialog } from "../../ui/dialog";
import { Checkbox, Select, toggleItem } from "../../ui/fields";
import type { FormValues } from "../../ui/form";
import { showToast } from "../../ui/toast";
import { t, translate } from "../../i18n/words";
import { GrantFields, GrantList, type Permissions } from "./grants";
import { useGroups } from "./groups";

/** What a user or a token may do. */
export interface Access extends Permissions {
  role: string;
  groups?: string[];
}

export function AccessSummary({ role, groups, ...permissions }: Access) {
  return (
    <>
      <small>{translate(t.rolePermissions, role, "")}</small>
      <div class="row">
        {groups?.map((group) => (
          <span class="count">{group}</span>
        ))}
      </div>
      <GrantList {...permissions} />
    </>
  );
}

/** Returns what a row shows of a user's or token's access, for a filter. */
export function listAccessWords({ role, groups = [], grants = [] }: Access): string[] {
  const granted = grants.flatMap(({ environment, application, file, verbs }) => [
    `${environment}/${application}/${file}`,
    ...verbs.map((verb) => translate(t.verbs, verb)),
  ]);
  return [translate(t.tokenRoles, role), ...groups, ...granted];
}

type Holder = "user" | "token";

type Named = Access & { name: string; id?: string; source?: string };

/** A token has either a role or grants. A user can have both. */
function takesGrants(holder: Holder, role: string): boolean {
  return holder === "user" ? role !== "admin" : role === "scoped";
}

/** Returns the fields of a request, without the grants that the form does not show for this role. */
export function toAccessRequest(holder: Holder, { role, grants, keys, groups }: Access): Access {
  return takesGrants(holder, role) ? { role, grants, keys, groups } : { role };
}

interface Props {
  holder: Holder;
  access: Access;
  onChange: (access: Access) => void;
}

export function RoleSelect({ holder, access, onChange }: Props) {
  const roles = Object.entries(t.tokenRoles).filter(([role]) => holder === "token" || role !== "monitor");
  return (
    <Select<string>
      label={t.role}
      value={access.role}
      onChange={(role) => onChange({ ...access, role })}
      options={Object.fromEntries(roles)}
    />
  );
}

export function GroupAndGrantFields({ holder, access, onChange }: Props) {
  const chosen = access.groups ?? [];
  // A group that was removed stays in the list while it is chosen, so that it can be unchecked.
  const names = [...new Set([...(useGroups().value?.groups ?? []).map(({ name }) => name), ...chosen])];
  if (!takesGrants(holder, access.role)) return null;
  return (
    <>
      {names.length > 0 && (
        <fieldset>
          <legend>{t.groups}</legend>
          {names.map((name) => (
            <Checkbox
              key={name}
              name="groups"
              value={name}
              checked={chosen.includes(name)}
              onChange={() => onChange({ ...access, groups: toggleItem(chosen, name) })}
            >
              {name}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <GrantFields grants={access.grants ?? []} onChange={(grants) => onChange({ ...access, grants })} />
    </>
  );
}

const showAccess = (access: Access) => (
  <>
    {translate(t.tokenRoles, access.role)} <AccessSummary {...access} />
  </>
);

/** Changes the role and the grants of a local user or a token. */
export function AccessDialog({ holder, initial }: { holder: Holder; initial: Named }) {
  const [access, setAccess] = useState<Access>(initial);
  const [list, id] = [`${holder}s`, initial.id ?? initial.name];
  const readHolder = readElement(api`${list}`, (all: Record<string, Named[]>) =>
    all[list]?.find((each) => (each.id ?? each.name) === id && each.source === initial.source),
  );
  // The role decides whether the grants count, so they are merged as a whole.
  const toFields = (of: Access) => ({ permissions: toAccessRequest(holder, of) });
  const save = async (values: FormValues) => {
    const edit = { shown: toFields(initial), edited: toFields(access), values, show: { permissions: showAccess } };
    await update(readHolder, (current, ifMatch) =>
      mutate("PUT", api`${list}/${id}`, { body: applyEdit(toFields(current), edit).permissions, ifMatch }),
    );
    showToast(t.saved);
  };
  return (
    <FormDialog large title={initial.name} action={t.save} onSubmit={save}>
      <div class="fields">
        <RoleSelect holder={holder} access={access} onChange={setAccess} />
      </div>
      <GroupAndGrantFields holder={holder} access={access} onChange={setAccess} />
    </FormDialog>
  );
}
