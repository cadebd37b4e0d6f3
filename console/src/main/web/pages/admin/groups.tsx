import { useState } from "preact/hooks";
import { api } from "../../api/http";
import { mutate, useLive, type Live } from "../../api/live";
import { create, readElement, update } from "../../api/updates";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { applyEdit } from "../../ui/conflicts";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Field } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { showToast } from "../../ui/toast";
import { t, translate } from "../../i18n/words";
import { BLANK_GRANT, GrantFields, GrantList, type Permissions } from "./grants";

interface Group extends Permissions {
  name: string;
  /** Such as `user NAME`, `token ID NAME` or `trust rule NAME`. */
  members?: string[];
}

function describeMembers(members: string[] = []): string {
  const name = (_: string, kind: string) => translate(t.memberKinds, kind);
  return (
    members.map((each) => each.replace(/^(user|token|trust)(?: rule| [0-9a-f]{16})?(?= )/, name)).join(", ") ||
    t.noMembers
  );
}

export function useGroups(): Live<{ groups: Group[] }> {
  return useLive(api`groups`, {}, 60);
}

export function Groups() {
  const remove = ({ name, members }: Group) =>
    confirmAction({
      action: t.removeNamed(name),
      effect: t.removeGroupEffect(describeMembers(members)),
      run: () => mutate("DELETE", api`groups/${name}`),
    });
  return (
    <Card
      extra={<small>{t.groupsHelp}</small>}
      actions={<Button icon="add" kind="primary" label={t.newGroup} onClick={() => openDialog(<GroupDialog />)} />}
    >
      <Shown of={useGroups()}>
        {({ groups }) => (
          <Table
            rows={groups}
            rowKey={({ name }) => name}
            empty={t.noGroups}
            columns={[
              { title: t.name, cell: ({ name }) => <strong>{name}</strong> },
              { title: t.permissions, cell: (group) => <GrantList {...group} /> },
              { title: t.groupMembers, cell: ({ members }) => describeMembers(members) },
              {
                kind: "actions",
                cell: (group) => (
                  <>
                    <Button label={t.edit} onClick={() => openDialog(<GroupDialog group={group} />)} />
                    <Button kind="danger" label={t.remove} onClick={() => remove(group)} />
                  </>
                ),
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

function GroupDialog({ group }: { group?: Group }) {
  const [grants, setGrants] = useState(group?.grants ?? [BLANK_GRANT]);
  const save = async (values: FormValues) => {
    const name = values.text("name");
    const path = api`groups/${name}`;
    const show = { grants: (each: Group["grants"]) => <GrantList grants={each} /> };
    if (!group) await create(path, name, { grants });
    else
      await update(
        readElement(api`groups`, ({ groups }: { groups: Group[] }) => groups.find((each) => each.name === name)),
        (current, ifMatch) => {
          const merged = applyEdit(current, { shown: group, edited: { grants }, values, show });
          return mutate("PUT", path, { body: { grants: merged.grants, keys: merged.keys }, ifMatch });
        },
      );
    showToast(t.saved);
  };
  return (
    <FormDialog large title={group?.name ?? t.newGroup} action={t.save} onSubmit={save}>
      <Field name="name" required label={t.name} initial={group?.name} readOnly={group !== undefined} />
      <GrantFields grants={grants} onChange={setGrants} />
    </FormDialog>
  );
}
