import type { ProblemList } from "../api/generated";
import type { Live } from "../api/live";
import { countProblems } from "../api/problems";
import { Card } from "../ui/card";
import { ErrorNotice } from "../ui/shown";
import { Count, Pill } from "../ui/status";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";

/** What is wrong, since when, and what to do. Shows nothing if all is well. */
export function ProblemCard({ of, withAdvice }: { of: Live<ProblemList>; withAdvice?: boolean }) {
  if (of.problem) return <ErrorNotice problem={of.problem}> {t.healthUnknown}</ErrorNotice>;
  if (!of.value) return null;
  const rows = of.value.problems.filter(
    ({ severity, code }) => withAdvice || severity === "problem" || code === "not-checked",
  );
  if (rows.length === 0) return null;
  const count = countProblems(of.value);
  return (
    <Card title={count > 0 ? t.problemList : t.advice} extra={<Count of={count} />}>
      <Table
        dense
        rows={rows}
        portion={20}
        columns={[
          {
            kind: "narrow",
            cell: ({ severity, code }) => <Pill tone={severity === "problem" ? "failed" : "idle"} label={code} />,
          },
          {
            kind: "text",
            cell: ({ what, next }) => (
              <>
                {localize(what)}
                <small class="block">{localize(next)}</small>
              </>
            ),
          },
          { kind: "narrow soft", cell: ({ severity, since }) => severity === "problem" && since && <Ago at={since} /> },
        ]}
      />
    </Card>
  );
}
