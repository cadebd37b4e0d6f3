import { useState } from "preact/hooks";
import type { RevokedAccess } from "../../api/generated";
import { api } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import type { Token } from "../../api/types";
import { t, translate } from "../../i18n/words";
import { Button } from "../../ui/button";
import { Dialog } from "../../ui/dialog";
import { Table } from "../../ui/table";
import { LastUse, keepToken, revokeToken } from "./tokens";

/** Ends a person's own access, and returns the valid tokens that they created. */
export async function removeAccess(name: string, revokeTokens?: true): Promise<Token[]> {
  return (
    (await mutate<RevokedAccess>("DELETE", api`users/${name}/access`, { query: { revokeTokens } })).undecided ?? []
  );
}

/** Lists the tokens that a removed person has created. Services may use them, so the user decides about each. */
export function RemovedUserDialog({ name, undecided }: { name: string; undecided: Token[] }) {
  const [tokens, setTokens] = useState(undecided);
  // Only the list of all tokens has their last use.
  const listed = useLive<{ tokens: Token[] }>(api`tokens`).value?.tokens;
  const decide = (token: Token, how: typeof keepToken) => () =>
    how(token).then(() => setTokens((all) => all.filter((each) => each !== token)));
  return (
    <Dialog title={t.removedNamed(name)}>
      <p>{tokens.length > 0 ? t.createdTokens(name) : t.createdNothing(name)}</p>
      {tokens.length > 0 && (
        <>
          <Table
            dense
            rows={tokens}
            rowKey={({ id }) => id}
            columns={[
              { title: t.name, cell: (token) => <strong title={token.id}>{token.name}</strong> },
              { title: t.role, cell: ({ role }) => translate(t.tokenRoles, role) },
              {
                title: t.lastUsed,
                kind: "soft",
                cell: ({ id }) => <LastUse activity={listed?.find((each) => each.id === id)?.activity} />,
              },
              {
                kind: "actions",
                cell: (token) => (
                  <>
                    <Button label={t.keepToken} onClick={decide(token, keepToken)} />
                    <Button kind="danger" label={t.revoke} onClick={decide(token, revokeToken)} />
                  </>
                ),
              },
            ]}
          />
          <div class="row end">
            <Button kind="danger" label={t.revokeAll} onClick={() => removeAccess(name, true).then(setTokens)} />
          </div>
        </>
      )}
    </Dialog>
  );
}
