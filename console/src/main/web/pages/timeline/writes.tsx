import { compareNewestFirst, readHistory, type Write } from "../../api/history";
import { api } from "../../api/http";
import { useLive, useReading } from "../../api/live";
import { applicationCrumbs } from "../../components/files";
import { at, setQuery } from "../../components/here";
import { RestartNotices } from "../../components/restarts";
import { HistoryGaps, WriteTable } from "../../release/write-table";
import { Button, Segments } from "../../ui/button";
import { Card } from "../../ui/card";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Pager } from "../../ui/table";
import { zoneName } from "../../ui/time";
import { t } from "../../i18n/words";
import { HarmCards } from "./harm";

const DAY = 86_400_000;
const RECENT_DAYS = 7;
const RECENT_WRITES = 8;

/** The writes of an environment, or those that an application received, with its deployments. */
export function TimelinePage({ env, app, query }: { env: string; app?: string; query: URLSearchParams }) {
  const { before, until, source = "all" } = Object.fromEntries(query);
  const history = useReading(
    `${env}/${app} ${before}`,
    (signal) => readHistory(env, { app, before, limit: 50 }, signal),
    15,
  );
  const writes = history.value?.writes ?? [];
  const older = history.value?.before?.toString();
  const oldest = writes.at(-1)?.time ?? until;
  const deployments = (
    useLive<{ deployments: { time: string; text: string }[] }>(app && api`envs/${env}/apps/${app}/deployments`, {}, 15)
      .value?.deployments ?? []
  )
    .filter(({ time }) => (!until || time < until) && (!older || (oldest && time >= oldest)))
    .map(({ time, text }): Write => ({
      environment: env,
      revision: 0,
      time,
      author: "",
      message: text,
      files: [],
      outcome: "deployment",
    }));
  const rows = [...writes, ...deployments]
    .filter((write) => source === "all" || source === findSource(write))
    .sort(compareNewestFirst);
  const { all, people, policies } = t.eventSources;
  return (
    <Page title={t.timeline} crumbs={app ? applicationCrumbs(env, app) : undefined}>
      <HarmCards env={env} app={app} />
      <RestartNotices env={env} app={app} />
      <HistoryGaps of={history.value} />
      <Card
        extra={
          <Segments<string>
            label={t.source}
            value={source}
            onChange={(next) => setQuery({ source: next })}
            options={app ? t.eventSources : { all, people, policies }}
          />
        }
        actions={<small>{zoneName()}</small>}
      >
        <Shown of={history}>{() => <WriteTable writes={rows} app={app} />}</Shown>
        <Pager
          current={before}
          next={older}
          onChange={(next) => setQuery({ before: next, until: next && oldest }, "push")}
        />
      </Card>
    </Page>
  );
}

function findSource({ files: [file] }: Write): string {
  if (!file) return "deployments";
  return file.action === "tuning" ? "policies" : "people";
}

/** The newest writes of all environments, and a link to those of the selected one. */
export function RecentWrites({ env, environments }: { env: string; environments: string[] }) {
  const recent = useReading(
    environments.join(),
    async (signal) => {
      // Whole days keep the URLs the same, so that a notice repeats only the request of its environment.
      const since = new Date((Math.floor(Date.now() / DAY) - RECENT_DAYS) * DAY).toISOString();
      const histories = await Promise.all(
        environments.map((name) => readHistory(name, { since, limit: RECENT_WRITES }, signal)),
      );
      return histories
        .flatMap(({ writes }) => writes)
        .sort(compareNewestFirst)
        .slice(0, RECENT_WRITES);
    },
    30,
  );
  return (
    <Card title={t.recentChanges} actions={<Button label={t.allChangesIn(env)} href={at.section(env, "timeline")} />}>
      <Shown of={recent}>{(writes) => <WriteTable mixed writes={writes} />}</Shown>
    </Card>
  );
}
