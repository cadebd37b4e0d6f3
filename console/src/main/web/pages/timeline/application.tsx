import { api } from "../../api/http";
import { useLive } from "../../api/live";
import type { ApplicationEvent } from "../../api/types";
import { applicationCrumbs } from "../../components/files";
import { at, setQuery } from "../../components/here";
import { ValueChange } from "../../components/values";
import { Button, Segments } from "../../ui/button";
import { Card } from "../../ui/card";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { Pager, Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { t } from "../../i18n/words";
import { OutcomePill } from "../file/history";
import { trimSentence } from "../policies/status";
import { EventPill, Repeats, foldRepeats } from "./repeats";

/** More changed keys are only counted. */
const KEYS_MAX = 4;

/** The releases, rollouts, tuning decisions and deployments of an application. */
export function ApplicationTimelinePage({ env, app, query }: { env: string; app: string; query: URLSearchParams }) {
  const { before, source = "all" } = Object.fromEntries(query);
  const path = api`envs/${env}/apps/${app}`;
  const page = useLive<{ entries: ApplicationEvent[]; before: string | null }>(
    `${path}/timeline`,
    { before, limit: 100 },
    15,
  );
  const older = page.value?.before;
  const deployments = (
    useLive<{ deployments: { time: string; text: string }[] }>(`${path}/deployments`, {}, 15).value?.deployments ?? []
  )
    .filter(({ time }) => (!before || time < before) && (!older || time >= older))
    .map((deployment): ApplicationEvent => ({ ...deployment, what: "", by: "", keys: [] }));
  const events = [...(page.value?.entries ?? []), ...deployments]
    .filter(
      ({ file, policy }) => source === "all" || source === (!file ? "deployments" : policy ? "policies" : "people"),
    )
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  const scope = { environment: env, application: app };
  return (
    <Page title={t.timeline} crumbs={applicationCrumbs(env, app)}>
      <Card
        extra={
          <Segments<string>
            label={t.source}
            value={source}
            onChange={(next) => setQuery({ source: next })}
            options={t.eventSources}
          />
        }
      >
        <Shown of={page}>
          {() => (
            <Table
              dense
              rows={foldRepeats(events, ({ policy, release, text, what }) =>
                what in t.refusals ? `${policy} ${what}` : policy && !release ? trimSentence(text) : undefined,
              )}
              empty={t.nothingThen}
              columns={[
                { title: t.time, kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
                {
                  title: t.file,
                  kind: "narrow",
                  cell: ({ file, cluster = "default", release }) =>
                    file ? (
                      <a href={at.file({ ...scope, cluster, file }, { tab: "releases", to: release })}>
                        {cluster !== "default" && `${cluster} / `}
                        {file} {release && `r${release}`}
                      </a>
                    ) : (
                      t.deployment
                    ),
                },
                {
                  title: t.details,
                  kind: "text",
                  cell: (event) => (
                    <>
                      {event.emergency && <Pill tone="warning" label={t.emergencyRelease} />}
                      {event.canarySince && <Pill tone="done" label={t.canaryPromotion} />}
                      <EventPill what={event.what} /> <OutcomePill outcome={event.outcome} /> {trimSentence(event.text)}
                      <Repeats {...event} />
                      {event.keys.length > KEYS_MAX ? (
                        <small class="block">{t.keysChanged(event.keys.length)}</small>
                      ) : (
                        event.keys.map(({ key, ...change }) => (
                          <div>
                            <code>{key}</code> <ValueChange {...change} />
                          </div>
                        ))
                      )}
                    </>
                  ),
                },
                { title: t.author, kind: "narrow soft", cell: ({ by }) => by },
                {
                  kind: "actions",
                  cell: ({ rollout, change, policy, decision }) => (
                    <>
                      {rollout && <Button label={t.rollout(rollout)} href={at.rollout(env, rollout)} />}
                      {change && <Button label={t.change} href={at.change(env, change)} />}
                      {policy && decision && (
                        <Button label={t.decision(decision)} href={at.decision({ ...scope, policy }, decision)} />
                      )}
                    </>
                  ),
                },
              ]}
            />
          )}
        </Shown>
        <Pager current={before} next={older} onChange={(next) => setQuery({ before: next }, "push")} />
      </Card>
    </Page>
  );
}
