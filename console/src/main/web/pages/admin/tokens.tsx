import { useState } from "preact/hooks";
import { api } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import type { Token } from "../../api/types";
import { Button } from "../../ui/button";
import { Card, Snippet } from "../../ui/card";
import { Dialog, FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Checkbox, Field, Filter, Select, matchesFilter } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { t, translate } from "../../i18n/words";
import { BLANK_GRANT, GrantFields, GrantList } from "./grants";
import { useGroups } from "./groups";

const DAY_SECONDS = 86_400;

export function Tokens() {
  const [filter, setFilter] = useState("");
  const revoke = ({ id, name }: Token) =>
    confirmAction({ action: t.revoke, effect: t.revokeEffect(name), run: () => mutate("DELETE", api`tokens/${id}`) });
  return (
    <Card
      extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
      actions={<Button icon="add" kind="primary" label={t.createToken} onClick={() => openDialog(<TokenDialog />)} />}
    >
      <Shown of={useLive<{ tokens: Token[] }>(api`tokens`, {}, 15)}>
        {({ tokens }) => (
          <Table
            dense
            rows={tokens.filter(({ name }) => matchesFilter(filter, name)).sort((a, b) => a.name.localeCompare(b.name))}
            rowKey={({ id }) => id}
            empty={t.noHits(filter)}
            columns={[
              { title: t.name, cell: ({ name }) => <strong>{name}</strong> },
              { title: t.role, cell: ({ role }) => translate(t.tokenRoles, role) },
              {
                title: t.permissions,
                cell: (token) => (
                  <>
                    {token.groups?.map((group) => (
                      <span class="count">{group}</span>
                    ))}
                    <GrantList {...token} />
                    <small>{translate(t.rolePermissions, token.role, "")}</small>
                  </>
                ),
              },
              {
                title: t.expires,
                labeled: true,
                kind: "soft",
                cell: ({ expires }) => (expires ? <Time at={expires} /> : t.never),
              },
              {
                kind: "actions",
                cell: (token) => <Button kind="danger" label={t.revoke} onClick={() => revoke(token)} />,
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

function TokenDialog() {
  const [role, setRole] = useState("scoped");
  const [grants, setGrants] = useState([BLANK_GRANT]);
  const groups = useGroups().value?.groups ?? [];
  const create = async (values: FormValues) => {
    const body = {
      name: values.text("name"),
      role,
      validSeconds: values.number("days") * DAY_SECONDS || undefined,
      ...(role === "scoped" && { grants, groups: values.all("groups") }),
    };
    showOnce(t.token, (await mutate<{ token: string }>("POST", api`tokens`, { body })).token);
  };
  return (
    <FormDialog large title={t.createToken} action={t.createToken} onSubmit={create}>
      <div class="fields">
        <Field name="name" required label={t.name} help={t.tokenNameHelp} />
        <Select<string> label={t.role} value={role} onChange={setRole} options={t.tokenRoles} />
        <Field name="days" type="number" min={1} label={t.expiresInDays} help={t.expiryHelp} />
      </div>
      {role === "scoped" && groups.length > 0 && (
        <fieldset>
          <legend>{t.groups}</legend>
          {groups.map(({ name }) => (
            <Checkbox key={name} name="groups" value={name}>
              {name}
            </Checkbox>
          ))}
        </fieldset>
      )}
      {role === "scoped" && <GrantFields grants={grants} onChange={setGrants} />}
    </FormDialog>
  );
}

/** Shows a secret that the server returns only once. */
export function showOnce(title: string, secret: string): void {
  openDialog(
    <Dialog title={title}>
      <p>{t.copyNow}</p>
      <Snippet text={secret} />
    </Dialog>,
  );
}
