import type { Judged, Rollout, RolloutInstance } from "../../api/types";
import { Card } from "../../ui/card";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { verdictStatus } from "./guards";
import { rolloutStatus } from "../../components/rollouts";
import { isRecovery, nameStage } from "../../ui/stages";

/** Says what happened at the rollout's last move. */
function describeMove(rollout: Rollout): string {
  if (rollout.phase !== "STAGE" || rollout.paused) return rolloutStatus(rollout).label;
  return rollout.withdrawn ? t.valueWithdrawn : t.stageStarted(nameStage(rollout, rollout.stage));
}

/** The events that the rollout's record gives a time for, newest first. Instances in the same state share one row. */
export function Events({ rollout, instances }: { rollout: Rollout; instances: RolloutInstance[] }) {
  const newestFirst = (a: { time: string }, b: { time: string }) => Date.parse(b.time) - Date.parse(a.time);
  const responses = (["APPLIED", "REJECTED", "FAILED", "LOST", "LEFT"] as const).flatMap((state) => {
    const members = instances.filter((instance) => instance.state === state).sort(newestFirst);
    const who = members.length > 3 ? t.instanceCount(members.length) : members.map(({ id }) => id).join(", ");
    return members[0] ? [{ time: members[0].time, text: `${t.instanceStates[state]}: ${who}` }] : [];
  });
  const isObserved = ({ step, judgement }: Judged) =>
    step === rollout.step && judgement === "UNDECIDED" && !rollout.paused;
  const events: { time: string; text: string; detail?: string }[] = [
    { time: rollout.moved, text: describeMove(rollout), detail: localize(rollout.reason) },
    ...(rollout.judged ?? []).map((stage) => ({
      time: stage.at,
      text: isRecovery(rollout, stage)
        ? t.withoutValue
        : `${nameStage(rollout, stage.stage)}: ${isObserved(stage) ? t.observing : verdictStatus(stage.judgement).label}`,
      detail: localize(stage.reason.replace(/^inconclusive: /, "")),
    })),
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
