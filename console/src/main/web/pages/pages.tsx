import { at, type Here } from "../components/here";
import { Instances } from "../components/instances";
import { Button } from "../ui/button";
import { Empty } from "../ui/card";
import { Page } from "../ui/page";
import { t } from "../i18n/words";
import { AccessPage } from "./admin/access";
import { AuditPage } from "./admin/audit";
import { NotificationsPage } from "./admin/notifications";
import { SettingsPage } from "./admin/settings";
import { ApplicationPage } from "./application";
import { ChangePage } from "./changes/change";
import { ChangesPage } from "./changes/changes";
import { ServersPage } from "./cluster";
import { ComparePage } from "./compare/compare";
import { FilePage } from "./file/file";
import { FlagsPage } from "./flags/flags";
import { ApplicationsPage, OverviewPage } from "./overview/overview";
import { DecisionPage } from "./policies/decision";
import { PoliciesPage } from "./policies/policies";
import { PolicyPage } from "./policies/policy";
import { RolloutPage, RolloutsPage } from "./rollout/rollout";
import { SearchPage } from "./search";
import { StartPage } from "./start";
import { KeyTimelinePage } from "./timeline/timeline";
import { TimelinePage } from "./timeline/writes";

/** Returns the page of an address. `env` is the selected environment. */
export function pageAt({ path, query }: Here, env: string) {
  const [root = "", named, ...rest] = path;
  const page = root === "envs" && named ? environmentPage(env, rest, query) : !named && globalPage(root, env, query);
  return (
    page || (
      <Page title={t.pageNotFound}>
        <Empty text={t.noSuchPage}>
          <Button label={t.overview} href={at.home} />
        </Empty>
      </Page>
    )
  );
}

function globalPage(root: string, env: string, query: URLSearchParams) {
  switch (root) {
    case "":
      return <OverviewPage env={env} />;
    case "start":
      return <StartPage env={env} />;
    case "cluster":
      return <ServersPage />;
    case "search":
      return <SearchPage query={query} />;
    case "audit":
      return <AuditPage query={query} />;
    case "admin":
      return <AccessPage query={query} />;
  }
}

function environmentPage(env: string, [section = "", name, ...rest]: string[], query: URLSearchParams) {
  switch (section) {
    case "":
      return <ApplicationsPage env={env} />;
    case "apps":
      return name && applicationPage(env, name, rest, query);
    case "flags":
      return <FlagsPage env={env} query={query} />;
    case "compare":
      return <ComparePage env={env} query={query} />;
    case "changes":
      return name ? <ChangePage env={env} id={name} /> : <ChangesPage env={env} query={query} />;
    case "rollouts":
      return name ? (
        /^[1-9]\d*$/.test(name) && <RolloutPage env={env} number={Number(name)} />
      ) : (
        <RolloutsPage env={env} />
      );
    case "policies":
      return <PoliciesPage env={env} />;
    case "timeline":
      return <TimelinePage env={env} query={query} />;
    case "instances":
      return (
        <Page title={t.instances}>
          <Instances env={env} query={query} />
        </Page>
      );
    case "notifications":
      return <NotificationsPage env={env} />;
    case "settings":
      return <SettingsPage env={env} />;
  }
}

function applicationPage(
  env: string,
  app: string,
  [section = "", name, subsection, number]: string[],
  query: URLSearchParams,
) {
  const toFile = (file: string) => ({
    environment: env,
    application: app,
    cluster: query.get("cluster") ?? "default",
    file,
  });
  switch (section) {
    case "":
      return <ApplicationPage env={env} app={app} query={query} />;
    case "files":
      return name && !subsection && <FilePage file={toFile(name.replaceAll("~", "/"))} query={query} />;
    case "policies": {
      if (!name) return undefined;
      const id = { environment: env, application: app, policy: name };
      return subsection === "decisions" ? (
        <DecisionPage id={id} number={Number(number)} query={query} />
      ) : (
        <PolicyPage id={id} query={query} />
      );
    }
    case "timeline": {
      const { file, key } = Object.fromEntries(query);
      return file && key ? (
        <KeyTimelinePage file={toFile(file)} name={key} query={query} />
      ) : (
        <TimelinePage env={env} app={app} query={query} />
      );
    }
  }
}
