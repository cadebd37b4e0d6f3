import { useState } from "preact/hooks";
import { api } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Field, Filter, matchesFilter } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { t, translate } from "../../i18n/words";
import {
  AccessDialog,
  AccessSummary,
  GroupAndGrantFields,
  RoleSelect,
  toAccessRequest,
  type Access,
  listAccessWords,
} from "./access-fields";
import { showOnce } from "./tokens";
import { RemovedUserDialog, removeAccess } from "./removed-user";

interface User extends Access {
  name: string;
  lastLogin?: string;
  source?: string;
}

interface UserPassword {
  name: string;
  password: string;
}

const showPassword = ({ name, password }: UserPassword) => showOnce(t.passwordOf(name), password);

export function Users() {
  const [filter, setFilter] = useState("");
  return (
    <Card
      extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
      actions={<Button icon="add" kind="primary" label={t.createUser} onClick={() => openDialog(<UserDialog />)} />}
    >
      <Shown of={useLive<{ users: User[] }>(api`users`, {}, 15)}>
        {({ users }) => (
          <Table
            dense
            rows={users.filter((user) => matchesFilter(filter, user.name, ...listAccessWords(user)))}
            rowKey={({ name, source }) => `${source} ${name}`}
            empty={users.length === 0 ? t.noUsers : t.noHits(filter)}
            columns={[
              { title: t.name, cell: (user) => <UserName {...user} /> },
              { title: t.role, cell: ({ role }) => translate(t.tokenRoles, role) },
              { title: t.permissions, cell: (user) => <AccessSummary {...user} /> },
              {
                title: t.lastLogin,
                labeled: true,
                kind: "soft",
                cell: ({ lastLogin }) => (lastLogin ? <Time at={lastLogin} /> : t.notYet),
              },
              { kind: "actions", cell: (user) => <UserActions user={user} /> },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

const isLocal = ({ source = "local" }: User) => source === "local";

function UserName(user: User) {
  return (
    <>
      <strong>{user.name}</strong>
      {!isLocal(user) && <span class="soft"> {translate(t.loginSources, user.source ?? "")}</span>}
    </>
  );
}

function UserActions({ user }: { user: User }) {
  const { name } = user;
  const edit = () => openDialog(<AccessDialog holder="user" initial={user} />);
  const reset = () =>
    confirmAction({
      action: t.resetPassword,
      effect: t.resetPasswordEffect(name),
      run: async () => showPassword(await mutate<UserPassword>("PUT", api`users/${name}/password`, { body: {} })),
    });
  const remove = () =>
    confirmAction({
      action: t.removeNamed(name),
      effect: isLocal(user) ? t.removeUserEffect : t.removeExternalUserEffect,
      run: async () => openDialog(<RemovedUserDialog name={name} undecided={await removeAccess(name)} />),
    });
  return (
    <>
      {isLocal(user) && <Button label={t.edit} onClick={edit} />}
      {isLocal(user) && <Button label={t.resetPassword} onClick={reset} />}
      <Button kind="danger" label={t.remove} onClick={remove} />
    </>
  );
}

function UserDialog() {
  const [access, setAccess] = useState<Access>({ role: "reader" });
  const create = async (values: FormValues) => {
    const body = { name: values.text("name"), ...toAccessRequest("user", access) };
    showPassword(await mutate<UserPassword>("POST", api`users`, { body }));
  };
  return (
    <FormDialog large title={t.createUser} action={t.createUser} onSubmit={create}>
      <div class="fields">
        <Field name="name" required label={t.name} help={t.userNameHelp} />
        <RoleSelect holder="user" access={access} onChange={setAccess} />
      </div>
      <GroupAndGrantFields holder="user" access={access} onChange={setAccess} />
    </FormDialog>
  );
}
