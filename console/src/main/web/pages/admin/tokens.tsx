import { useState } from "preact/hooks";
import { api } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import { useProblemSubjects } from "../../api/problems";
import { checkPermission, currentUser, type Grant } from "../../api/rights";
import type { Token } from "../../api/types";
import { Button } from "../../ui/button";
import { Card, Snippet } from "../../ui/card";
import { Dialog, FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { opened } from "../../ui/dialog-state";
import { Field, Filter, matchesFilter } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { Pill } from "../../ui/status";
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
import { BLANK_GRANT, GrantFields } from "./grants";

const DAY_SECONDS = 86_400;

/** The day of a token's last use. Logins have none. */
export function LastUse({ activity }: Pick<Token, "activity">) {
  return (
    <>
      {activity && (activity.lastUsed ?? (activity.unusedSince ? t.unusedSince(activity.unusedSince) : t.useUnknown))}
    </>
  );
}

export function revokeToken({ id }: Token): Promise<unknown> {
  return mutate("DELETE", api`tokens/${id}`);
}

/** Makes the user the owner of a token that a removed person created. */
export function keepToken({ id }: Token): Promise<unknown> {
  return mutate("POST", api`tokens/${id}/keep`);
}

/** All tokens, or with `delegated` those that a team manages. */
export function Tokens({ delegated }: { delegated?: boolean }) {
  const [filter, setFilter] = useState("");
  const undecided = useProblemSubjects("token-undecided");
  const revoke = (token: Token) =>
    confirmAction({ action: t.revoke, effect: t.revokeEffect(token.name), run: () => revokeToken(token) });
  const edit = (token: Token) => openDialog(<AccessDialog holder="token" initial={token} />);
  return (
    <Card
      title={delegated && t.tokens}
      extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
      actions={
        <Button
          icon="add"
          kind="primary"
          label={t.createToken}
          onClick={() => openDialog(delegated ? <DelegatedTokenDialog /> : <TokenDialog />)}
        />
      }
    >
      <Shown of={useLive<{ tokens: Token[] }>(api`tokens`, {}, 15)}>
        {({ tokens }) => (
          <Table
            dense
            rows={tokens
              .filter((token) => matchesFilter(filter, token.name, token.id, token.issuer, ...listAccessWords(token)))
              .sort((a, b) => a.name.localeCompare(b.name))}
            rowKey={({ id }) => id}
            empty={filter ? t.noHits(filter) : t.noDelegatedTokens}
            columns={[
              {
                title: t.name,
                cell: ({ id, name, login, issuer, created }) => (
                  <>
                    <strong>{name}</strong> {login && <small>{translate(t.loginSources, login)}</small>}
                    {issuer && <small>{t.issuedBy(issuer)}</small>}
                    <small class="block">
                      {id} · <Time at={created} />
                    </small>
                  </>
                ),
              },
              { title: t.role, cell: ({ role }) => translate(t.tokenRoles, role) },
              { title: t.permissions, cell: (token) => <AccessSummary {...token} /> },
              { title: t.lastUsed, labeled: true, kind: "soft", cell: (token) => <LastUse {...token} /> },
              {
                title: t.expires,
                labeled: true,
                kind: "soft",
                cell: ({ expires }) => (
                  <>
                    {expires ? <Time at={expires} /> : t.never}{" "}
                    {expires && Date.parse(expires) <= Date.now() && <Pill tone="failed" label={t.expired} />}
                  </>
                ),
              },
              {
                kind: "actions",
                cell: (token) => (
                  <>
                    {undecided.includes(token.id) && <Button label={t.keepToken} onClick={() => keepToken(token)} />}
                    {!token.login && !delegated && <Button label={t.edit} onClick={() => edit(token)} />}
                    <Button kind="danger" label={t.revoke} onClick={() => revoke(token)} />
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

function TokenDialog() {
  const [access, setAccess] = useState<Access>({ role: "scoped", grants: [BLANK_GRANT], groups: [] });
  const create = async (values: FormValues) => {
    const body = {
      name: values.text("name"),
      validSeconds: values.number("days") * DAY_SECONDS || undefined,
      ...toAccessRequest("token", access),
    };
    showOnce(t.token, (await mutate<{ token: string }>("POST", api`tokens`, { body })).token);
  };
  return (
    <FormDialog large title={t.createToken} action={t.createToken} onSubmit={create}>
      <div class="fields">
        <Field name="name" required label={t.name} help={t.tokenNameHelp} />
        <RoleSelect holder="token" access={access} onChange={setAccess} />
        <Field name="days" type="number" min={1} label={t.expiresInDays} help={t.expiryHelp} />
      </div>
      <GroupAndGrantFields holder="token" access={access} onChange={setAccess} />
    </FormDialog>
  );
}

/** Proposes what an instance needs, as far as the user may pass it on. */
function proposeGrant(): Grant {
  const own = currentUser.value?.grants?.find(({ verbs }) => verbs.includes("issue-token")) ?? BLANK_GRANT;
  const more = (["read-secret", "report"] as const).filter((verb) => !checkPermission(own, verb));
  return { ...own, application: own.application.includes("*") ? "" : own.application, verbs: ["read", ...more] };
}

function DelegatedTokenDialog() {
  const [grants, setGrants] = useState([proposeGrant()]);
  const prefix = `${grants[0]?.application ?? ""}/`;
  const create = async (values: FormValues) => {
    const body = {
      name: prefix + values.text("label"),
      role: "scoped",
      validSeconds: values.number("days") * DAY_SECONDS,
      grants,
    };
    showOnce(t.token, (await mutate<{ token: string }>("POST", api`tokens`, { body })).token);
  };
  return (
    <FormDialog large title={t.createToken} action={t.createToken} onSubmit={create}>
      <div class="fields">
        <Field name="label" required label={t.tokenLabel} help={t.tokenLabelHelp} />
        <Field name="days" type="number" required min={1} max={366} initial={90} label={t.expiresInDays} />
      </div>
      <GrantFields grants={grants} verbs={["read", "read-secret", "report", "observe"]} onChange={setGrants} />
    </FormDialog>
  );
}

/** Shows a secret that the server returns only once. */
export function showOnce(title: string, secret: string): void {
  const dialog = (
    <Dialog title={title}>
      <p>{t.copyNow}</p>
      <Snippet text={secret} />
    </Dialog>
  );
  opened.set({ dialog, once: true });
}
