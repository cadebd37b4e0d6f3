import { mutate, useLive } from "../../api/live";
import { checkRevert } from "../../api/refusals";
import { checkPermission } from "../../api/rights";
import type { Decision, Explained, Policy } from "../../api/types";
import { at, type PolicyName } from "../../components/here";
import { formatNumber, metricFormat } from "../../components/metrics";
import { ValueChange } from "../../components/values";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { confirmAction } from "../../ui/dialog";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { ModelCard } from "./model";
import { PolicyCharts } from "./policy";
import { decisionStatus, policyPath, trimSentence } from "./status";

/** Why a policy changed a value or left it alone. */
export function DecisionPage({ id, number, query }: { id: PolicyName; number: number; query: URLSearchParams }) {
  const path = `${policyPath(id)}/decisions/${number}`;
  const live = useLive<Explained>(path);
  const decision = live.value;
  const policy = useLive<Policy>(policyPath(id), {}, 60).value;
  const revert = ({ from, to }: Decision) =>
    confirmAction({
      action: t.rollBack,
      asksReason: true,
      effect: t.blocksValue(from, to),
      run: (message) => mutate("POST", `${path}/revert`, { query: { message } }),
    });
  return (
    <Page
      title={t.decision(number)}
      crumbs={[
        { name: t.tuning, to: at.policies(id.environment) },
        { name: id.policy, to: at.policy(id) },
      ]}
      actions={
        decision?.release && (
          <Button
            kind="danger"
            label={t.rollBack}
            blocked={checkPermission(id, "rollback") ?? checkRevert(decision, policy)}
            onClick={() => revert(decision)}
          />
        )
      }
    >
      <Shown of={live}>
        {(now) => (
          <>
            <Card
              title={now.key}
              extra={now.to && now.from !== now.to && <ValueChange before={now.from} after={now.to} />}
            >
              <Table
                rows={[{ what: now.outcome, time: now.time, sentence: now.sentence }, ...now.then]}
                columns={[
                  { kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
                  { kind: "narrow", cell: ({ what }) => <Pill {...decisionStatus(what)} /> },
                  { kind: "text", cell: ({ sentence }) => trimSentence(sentence) },
                ]}
              />
            </Card>
            {now.signals.length > 0 && (
              <Card>
                <Table
                  rows={now.signals.flatMap(({ inputs }) => inputs)}
                  columns={[
                    { title: t.metric, cell: ({ question }) => <code>{question.replaceAll("{}", "")}</code> },
                    {
                      title: t.value,
                      cell: ({ question, value, missing }) =>
                        typeof value !== "number" ? localize(missing) : metricFormat(question)(value),
                    },
                    { title: t.instances, cell: ({ instances }) => instances },
                  ]}
                />
              </Card>
            )}
            {now.model && <ModelCard name={now.key} expression={findMetricQuery(now)} model={now.model} />}
            {policy && (
              <>
                <h2>{t.policyNow}</h2>
                <PolicyCharts policy={policy} minutes={query.get("minutes") ?? "60"} />
              </>
            )}
            <details class="card padded">
              <summary>{t.controllerDetails}</summary>
              <Table
                rows={[
                  ...Object.entries(now.evidence),
                  [t.checksPassed, now.passed.join(", ")],
                  [t.reason, localize(now.detail)],
                ].filter(([, value]) => value === 0 || value)}
                columns={[
                  { cell: ([name]) => String(name) },
                  {
                    kind: "text",
                    cell: ([, value]) => (typeof value === "number" ? formatNumber(value) : String(value)),
                  },
                ]}
              />
            </details>
          </>
        )}
      </Shown>
    </Page>
  );
}

/** Returns the query of a goal's metric, or an empty string if the metric combines several. */
function findMetricQuery({ signals }: Explained): string {
  const inputs = signals.find(({ name }) => name === "metric")?.inputs ?? [];
  return inputs.length === 1 ? inputs[0]!.question : "";
}
