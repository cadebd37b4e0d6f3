import { checkAdministrator, checkPermission, currentUser } from "../../api/rights";
import { Card } from "../../ui/card";
import { Tabs } from "../../components/tabs";
import { Page } from "../../ui/page";
import { Notice } from "../../ui/status";
import { t } from "../../i18n/words";
import { AccessReview } from "./access-review";
import { GrantList } from "./grants";
import { Groups } from "./groups";
import { Tokens } from "./tokens";
import { Users } from "./users";

export function AccessPage({ query }: { query: URLSearchParams }) {
  const tab = query.get("tab") ?? "users";
  const forbidden = checkAdministrator();
  if (forbidden)
    return (
      <Page title={t.access}>
        {checkPermission({}, "issue-token") ? <Notice tone="idle">{forbidden}</Notice> : <Tokens delegated />}
        <Card padded title={t.yourPermissions}>
          <GrantList grants={currentUser.value?.grants} />
        </Card>
      </Page>
    );
  return (
    <Page title={t.access}>
      <Tabs
        chosen={tab}
        tabs={[
          { id: "users", name: t.users },
          { id: "tokens", name: t.tokens },
          { id: "groups", name: t.groups },
          { id: "review", name: t.accessReview },
        ]}
      />
      {tab === "review" ? (
        <AccessReview query={query} />
      ) : tab === "groups" ? (
        <Groups />
      ) : tab === "tokens" ? (
        <Tokens />
      ) : (
        <Users />
      )}
    </Page>
  );
}
