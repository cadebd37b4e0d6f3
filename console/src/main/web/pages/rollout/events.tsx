import type { Rollout, RolloutInstance } from "../../api/types";
import { Card } from "../../ui/card";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { verdictStatus } from "./guards";
import { rolloutStatus } from "../../components/rollouts";
import { isProtectedWrite, isRecovery, nameStage } from "../../ui/stages";

/** Says what happened at the rollout's last move. */
function describeMove(rollout: Rollout): string {
  if (rollout.phase !== "STAGE" || rollout.paused) return rolloutStatus(rollout).label;
  return rollout.withdrawn ? t.valueWithdrawn : t.stageStarted(nameStage(rollout, rollout.stage));
}

interface Event {
  time: string;
  text: string;
  detail?: string;
}

function listTests(rollout: Rollout): Event[] {
  const tests = (rollout.tests ?? []).map(({ number, outcome, reason = "", started, ended }) => ({
    time: ended ?? started,
    text: `${nameStage(rollout, number)}: ${outcome === "running" ? t.observing : translate(t.testOutcomes, outcome)}`,
    detail: localize(reason),
  }));
  const recoveries = (rollout.judged ?? []).filter((stage) => isRecovery(rollout, stage));
  return [
    ...tests,
    ...recoveries.map(({ at, reason }) => ({ time: at, text: t.withoutValue, detail: localize(reason) })),
  ];
}

function listVerdicts(rollout: Rollout): Event[] {
  return (rollout.judged ?? []).map(({ at, step, stage, judgement, reason }) => {
    const isObserved = step === rollout.step && judgement === "UNDECIDED" && !rollout.paused;
    return {
      time: at,
      text: `${nameStage(rollout, stage)}: ${isObserved ? t.observing : verdictStatus(judgement).label}`,
      detail: localize(reason.replace(/^inconclusive: /, "")),
    };
  });
}

/** The events that the rollout's record gives a time for, newest first. Instances in the same state share one row. */
export function Events({ rollout, instances }: { rollout: Rollout; instances: RolloutInstance[] }) {
  const newestFirst = (a: { time: string }, b: { time: string }) => Date.parse(b.time) - Date.parse(a.time);
  const responses = (["APPLIED", "REJECTED", "FAILED", "LOST", "LEFT"] as const).flatMap((state) => {
    const members = instances.filter((instance) => instance.state === state).sort(newestFirst);
    const who = members.length > 3 ? t.instanceCount(members.length) : members.map(({ id }) => id).join(", ");
    return members[0] ? [{ time: members[0].time, text: `${t.instanceStates[state]}: ${who}` }] : [];
  });
  const events: Event[] = [
    { time: rollout.moved, text: describeMove(rollout), detail: localize(rollout.reason) },
    ...(isProtectedWrite(rollout) ? listTests(rollout) : listVerdicts(rollout)),
    ...responses,
    { time: rollout.created, text: t.startedBy(rollout.author) },
  ];
  return (
    <Card title={t.events}>
      <Table
        rows={events.sort(newestFirst)}
        columns={[
          { kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
          {
            kind: "text",
            cell: ({ text, detail }) => (
              <>
                {text}
                <small class="block">{detail}</small>
              </>
            ),
          },
        ]}
      />
    </Card>
  );
}
