import type { ProblemList, ProblemListEntry } from "../api/generated";
import type { Live } from "../api/live";
import { countProblems, useProblems } from "../api/problems";
import { Card } from "../ui/card";
import { ErrorNotice } from "../ui/shown";
import { Count, Pill, Notice } from "../ui/status";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { Button } from "../ui/button";
import { usePortion } from "../ui/portion";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import { at } from "./here";

const NOTICES_MAX = 3;

/** Returns the page on which a problem can be examined or solved. */
function findPage({ code, subject, environment, applications = [] }: ProblemListEntry): string | undefined {
  if (code === "token-undecided") return `${at.access}?tab=tokens`;
  if (!environment) return undefined;
  if (code === "schedule-held") return at.change(environment, subject.split("/")[1]!);
  if (code.startsWith("rollout-")) return at.rollout(environment, Number(subject.split("/")[1]));
  if (code === "channel-failing") return at.section(environment, "notifications");
  if (code === "worse-after-write" && applications[0]) return at.story(environment, applications[0]);
  return applications[0] && at.application(environment, applications[0]);
}

function ProblemLink({ of }: { of: ProblemListEntry }) {
  const page = findPage(of);
  return page && page !== location.pathname ? <Button label={t.details} href={page} /> : null;
}

interface NoticesProps {
  env: string;
  /** The files or applications that the user is working on. */
  about: { application: string }[];
  withAdvice?: boolean;
}

/** The problems of some applications, and those of their whole environment. */
export function ProblemNotices({ env, about, withAdvice }: NoticesProps) {
  const problems = (useProblems().value?.problems ?? []).filter(
    ({ severity, environment, applications = [] }) =>
      environment === env &&
      (withAdvice || severity === "problem") &&
      (applications.length === 0 || about.some(({ application }) => applications.includes(application))),
  );
  const [shown, more] = usePortion(problems, NOTICES_MAX);
  return (
    <>
      {shown.map((problem) => (
        <Notice tone={problem.severity === "problem" ? "failed" : "idle"} action={<ProblemLink of={problem} />}>
          {localize(problem.what)}
          <small class="block">{localize(problem.next)}</small>
        </Notice>
      ))}
      {more}
    </>
  );
}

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
            cell: ({ severity, code }) => (
              <Pill
                tone={severity === "problem" ? "failed" : "idle"}
                label={translate(t.findingTitles, code)}
                hint={code}
              />
            ),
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
          { kind: "actions", cell: (problem) => <ProblemLink of={problem} /> },
        ]}
      />
    </Card>
  );
}
