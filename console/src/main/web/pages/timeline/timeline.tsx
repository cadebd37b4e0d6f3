import type { Coordinate } from "../../api/types";
import { applicationCrumbs } from "../../components/files";
import { at, setQuery } from "../../components/here";
import { useMetric, useSuggestedExpressions } from "../../components/metrics";
import { ValueChange } from "../../components/values";
import { WriteOutcomePill } from "../../release/write-table";
import { Card } from "../../ui/card";
import { Field } from "../../ui/fields";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { Time, useNow } from "../../ui/time";
import { t } from "../../i18n/words";
import { trimSentence } from "../policies/status";
import { MetricChart, PeriodSelect, ValueChart, findChartStart, listValueChanges, useKeyTimeline } from "./charts";
import { EventPill, Repeats, foldRepeats } from "./repeats";

/** The values of one key over time, with who changed them and why, next to any metric. */
export function KeyTimelinePage({ file, name, query }: { file: Coordinate; name: string; query: URLSearchParams }) {
  const { environment: env, application: app } = file;
  const { minutes = "1440", signal = "" } = Object.fromEntries(query);
  const until = useNow(10_000);
  const timeline = useKeyTimeline(file, name);
  const since = findChartStart(timeline.value?.entries ?? [], minutes, until);
  const metric = useMetric(env, app, signal, since);
  const suggestions = useSuggestedExpressions(env, app);
  return (
    <Page
      title={name}
      crumbs={[...applicationCrumbs(env, app), { name: file.file, to: at.file(file) }]}
      actions={<PeriodSelect minutes={minutes} />}
    >
      <Shown of={timeline}>
        {({ entries }) => (
          <>
            <Card>
              <ValueChart name={name} entries={entries} since={since} until={until} />
              {signal && (
                <MetricChart
                  metric={metric}
                  expression={signal}
                  since={since}
                  until={until}
                  marks={listValueChanges(entries)}
                />
              )}
              <div class="pager">
                <Field
                  class="code"
                  label={t.compareWithMetric}
                  suggestions={suggestions}
                  initial={signal}
                  onChange={(event) => setQuery({ signal: event.currentTarget.value })}
                />
              </div>
            </Card>
            <Card>
              <Table
                dense
                rows={foldRepeats(entries.toReversed(), ({ what, text }) =>
                  what in t.refusals ? what : what in t.decisionOutcomes ? trimSentence(text) : undefined,
                )}
                empty={t.nothingThen}
                columns={[
                  { title: t.time, kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
                  {
                    title: t.value,
                    cell: ({ value, removed }) =>
                      removed ? t.keyRemoved : value !== undefined && <ValueChange after={value} />,
                  },
                  { title: t.author, kind: "narrow soft", cell: ({ by }) => by },
                  {
                    title: t.details,
                    kind: "text",
                    cell: (entry) => (
                      <>
                        {entry.outcome && entry.outcome !== "released" ? (
                          <WriteOutcomePill outcome={entry.outcome} stopped={entry.stopped} />
                        ) : (
                          <EventPill what={entry.what} />
                        )}{" "}
                        {trimSentence(entry.text)}
                        <Repeats {...entry} />
                      </>
                    ),
                  },
                  {
                    title: t.release,
                    kind: "narrow",
                    cell: ({ what, number }) =>
                      ["NORMAL", "ROLLBACK", "TUNING"].includes(what) && (
                        <a href={at.file(file, { tab: "releases", to: number })}>r{number}</a>
                      ),
                  },
                ]}
              />
            </Card>
          </>
        )}
      </Shown>
    </Page>
  );
}
