import type { HarmList, HarmListEntry, HarmListPoint, HarmListSuspect } from "../../api/generated";
import { api } from "../../api/http";
import { useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import { formatNumber, metricFormat } from "../../components/metrics";
import { UndoDialog } from "../../release/undo-dialog";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { Chart } from "../../ui/chart";
import type { ChartProps, Point } from "../../ui/chart-props";
import { openDialog } from "../../ui/dialog";
import { usePortion } from "../../ui/portion";
import { Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Ago, Time, clock } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { RepeatButton } from "../../release/repeat";

const CARDS_MAX = 3;

/** The applications that are worse since a write. */
export function HarmCards({ env, app }: { env: string; app?: string }) {
  const { value } = useLive<HarmList>(api`envs/${env}/harm`, { app });
  const [shown, more] = usePortion(value?.findings ?? [], CARDS_MAX);
  return (
    <>
      {shown.map((finding) => (
        <HarmCard key={finding.application} env={env} finding={finding} />
      ))}
      {more}
    </>
  );
}

export function HarmCard({ env, finding }: { env: string; finding: HarmListEntry }) {
  const { application, state, since, figures, remark, writes, others } = finding;
  const all = [...writes, ...others].toSorted((a, b) => b.revision - a.revision);
  const chart = toHarmChart(finding);
  return (
    <Card
      title={t.worseSince(application, writes.length)}
      extra={<Pill tone={state === "undone" ? "warning" : "failed"} label={translate(t.harmStates, state)} />}
      actions={
        <small>
          <Ago at={since} />
        </small>
      }
    >
      <p class="chart-caption">
        {localize(figures)}
        {remark && <small class="block">{localize(remark)}</small>}
        {state === "not-recovered" && !writes.some(({ cleared }) => cleared) && (
          <small class="block">{t.notRecoveredHelp}</small>
        )}
        {all.map(({ revision, cleared }) => cleared && <small class="block">{t.notTheCause(revision)}</small>)}
      </p>
      {chart && <Chart {...chart} />}
      <Table
        dense
        rows={all}
        rowKey={({ revision }) => revision}
        columns={[
          { title: t.time, kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
          {
            title: t.recentWrite,
            kind: "narrow",
            cell: (write) => (
              <>
                {t.writeNumber(write.revision)}{" "}
                {writes.includes(write) && !write.cleared && <Pill tone="failed" label={t.suspect} />}
              </>
            ),
          },
          {
            title: t.changedKeys,
            kind: "text",
            cell: ({ keys, moreKeys }) => (
              <>
                <code>{keys.join(", ")}</code> {moreKeys && <small>{t.andMore(moreKeys)}</small>}
              </>
            ),
          },
          { title: t.author, kind: "soft", cell: ({ author }) => author },
          { kind: "actions", cell: (write) => <UndoAction env={env} write={write} /> },
        ]}
      />
    </Card>
  );
}

function UndoAction({
  env,
  write: { revision, undoable, undo, undoneBy, repeat },
}: {
  env: string;
  write: HarmListSuspect;
}) {
  if (undoneBy)
    return (
      <>
        <Pill tone="reverted" label={t.undoneBy(undoneBy)} />
        {repeat && <RepeatButton env={env} target={{ write: revision }} />}
      </>
    );
  if (!undoable) return undo ? <small>{localize(undo)}</small> : null;
  // The write may be of a shared file of another application. The dialog checks the permission for its files.
  return (
    <Button
      kind="danger"
      label={t.undoWrite}
      blocked={checkPermission({ environment: env }, "rollback")}
      onClick={() => openDialog(<UndoDialog env={env} target={{ write: revision }} />)}
    />
  );
}

/** Returns the chart that shows this kind of harm, with a mark for each write. */
export function toHarmChart({ kind, work, chart, writes }: HarmListEntry): ChartProps | undefined {
  if (chart.length < 2) return undefined;
  const times = chart.map(({ time }) => Date.parse(time));
  const marks = writes.map(({ time, revision }) => ({ time: Date.parse(time), label: t.writeNumber(revision) }));
  const all = [...times, ...marks.map(({ time }) => time)];
  const until = Math.max(...all);
  const step = t.seconds(Math.min(...times.slice(1).map((time, i) => time - times[i]!)) / 1000);
  const toSeries = (
    label: string,
    color: ChartProps["series"][number]["color"],
    read: (point: HarmListPoint) => number | undefined,
  ) => ({ label, color, points: chart.map((point, i): Point => [times[i]!, read(point) ?? null]) });
  const toChart = (subject: string, format: ChartProps["format"], ...series: ChartProps["series"]) => {
    const title = t.chartUntil(subject, clock(new Date(until)));
    return { label: title, title, since: Math.min(...all), until, marks, format, series };
  };

  if (kind === "slows")
    return toChart(
      t.meanDuration,
      metricFormat("", "seconds"),
      toSeries(t.meanDuration, "accent", ({ meanMillis }) => meanMillis && meanMillis / 1000),
    );
  if (kind === "new-error")
    return toChart(
      t.countPer(t.errorLines, step),
      formatNumber,
      toSeries(t.errorLines, "red", ({ errorLines }) => errorLines),
    );
  if (work)
    return toChart(
      t.countPer(translate(t.workKinds, work), step),
      formatNumber,
      toSeries(t.workOutcomes.other, "baseline", ({ other }) => other),
      toSeries(t.responses.succeeded, "accent", ({ succeeded }) => succeeded),
      toSeries(t.workOutcomes.failed, "red", ({ failed }) => failed),
    );
  return toChart(
    t.countPer(t.responses.all, step),
    formatNumber,
    toSeries(t.responses.other, "baseline", ({ other }) => other),
    toSeries(t.responses.succeeded, "accent", ({ succeeded }) => succeeded),
    toSeries("5xx", "red", ({ failed }) => failed),
  );
}
