import type { AuditPage, UserList } from "../../api/generated";
import { api, read } from "../../api/http";
import { ONCE, useLive, useReading } from "../../api/live";
import type { Token } from "../../api/types";
import { t, translate } from "../../i18n/words";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Shown } from "../../ui/shown";
import { Notice } from "../../ui/status";
import { revokeToken } from "./tokens";

const fold = (name = "") => name.normalize("NFKC").trim().toUpperCase().toLowerCase();

/** Returns each action of a person that created something, followed by its id or name. */
async function findCreations(name: string, signal: AbortSignal): Promise<Set<string>> {
  const found = new Set<string>();
  for (let before: number | undefined = 0; before !== undefined;) {
    const page: AuditPage = await read(api`audit`, { query: { who: name, limit: 500, before }, signal });
    for (const { who, action, target } of page.records)
      if (action.endsWith(".create") && fold(who) === fold(name)) found.add(`${action} ${target.split(" ")[0]}`);
    before = page.before ?? undefined;
  }
  return found;
}

/** Lists what a removed person has created. Others may use these tokens and users, so they are not revoked. */
export function RemovedUserDialog({ name }: { name: string }) {
  const creations = useReading(name, (signal) => findCreations(name, signal), ONCE);
  const tokens = useLive<{ tokens: Token[] }>(api`tokens`).value?.tokens;
  const users = useLive<UserList>(api`users`).value?.users;
  const list = (created: Set<string>) => {
    if (!tokens || !users) return null;
    const known = users.filter((user) => created.has(`user.create ${user.name}`));
    const valid = tokens
      .filter(({ id, issuer }) => created.has(`token.create ${id}`) || fold(issuer) === fold(name))
      .filter(({ expires }) => !expires || Date.parse(expires) > Date.now());
    return (
      <>
        {known.length + valid.length === 0 && <p>{t.createdNothing(name)}</p>}
        {known.map((user) => (
          <Notice key={user.name} tone="warning">
            {t.createdUser(name, user.name, translate(t.tokenRoles, user.role))}
          </Notice>
        ))}
        {valid.map((token) => (
          <Notice
            key={token.id}
            tone="warning"
            action={<Button kind="danger" label={t.revoke} onClick={() => revokeToken(token)} />}
          >
            {t.createdToken(name, token.name, translate(t.tokenRoles, token.role))} <small>{token.id}</small>
          </Notice>
        ))}
      </>
    );
  };
  return (
    <Dialog title={t.removedNamed(name)}>
      <Shown of={creations}>{list}</Shown>
    </Dialog>
  );
}
