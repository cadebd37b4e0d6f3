import type { VoteResponse } from "../api/generated";
import type { Live } from "../api/live";
import type { KeyStatus } from "../api/types";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { Card } from "../ui/card";
import { Notice, Pill } from "../ui/status";
import { Table } from "../ui/table";
import { EFFECT_TONES } from "./instances";

type Row = NonNullable<VoteResponse["forecast"]>[number];

/** The starts of the details in which an instance warns, as in `KeyStatus`. */
const WARNING_DETAIL = /^(not checked: |a placeholder stays unresolved, |needs a new build, )/;

const hasWarning = (row: Row) => row.warning || WARNING_DETAIL.test(row.detail);

/** The vote of the running instances on unpublished content, and what each changed key would do. */
export function Forecast({ vote }: { vote: VoteResponse }) {
  const { outcome, summary, forecast = [] } = vote;
  const warnings = vote.codedWarnings?.map(({ message }) => message) ?? [];
  const warns = warnings.length > 0 || forecast.some(hasWarning);
  const tone = outcome === "rejected" ? "failed" : warns ? "warning" : outcome === "accepted" ? "done" : "idle";
  return (
    <>
      <Notice tone={tone}>
        <strong>{t.voteOfInstances}</strong> {[summary, ...warnings].map((text) => localize(text)).join("; ")}
      </Notice>
      {forecast.length > 0 && (
        <Card title={t.forecast}>
          <Table
            rows={forecast}
            portion={10}
            columns={[
              { title: t.key, kind: "text", cell: (row) => <code>{row.key}</code> },
              { title: t.status, kind: "narrow", cell: (row) => <ForecastPill row={row} /> },
              { title: t.details, kind: "text", cell: (row) => localize(row.detail) },
              { title: t.instances, kind: "narrow soft", cell: (row) => `${row.instances} × ${row.application}` },
            ]}
          />
        </Card>
      )}
    </>
  );
}

/** A vote that may be pending or may have failed. */
export function LiveForecast({ of: { value, problem } }: { of: Live<VoteResponse> }) {
  if (value) return <Forecast vote={value} />;
  return (
    <Notice tone={problem ? "warning" : "idle"}>
      <strong>{t.voteOfInstances}</strong> {problem ? t.notChecked : t.loading} {problem && localize(problem.message)}
    </Notice>
  );
}

function ForecastPill({ row }: { row: Row }) {
  if (row.effect === "unchecked") return <Pill tone="warning" label={t.uncheckedKey} />;
  const effect = row.effect as KeyStatus["effect"];
  return (
    <Pill
      tone={hasWarning(row) ? "warning" : EFFECT_TONES[effect]}
      label={effect === "live" ? t.wouldBeLive : t.keyEffect[effect]}
    />
  );
}
