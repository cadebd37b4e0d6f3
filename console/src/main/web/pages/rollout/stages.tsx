import type { Judged, Rollout } from "../../api/types";
import { rolloutStatus } from "../../components/rollouts";
import type { Tone } from "../../ui/status";
import { span, useNow } from "../../ui/time";
import { t } from "../../i18n/words";

const ATOMIC_PHASES = ["CAN_COMMIT", "PRE_COMMIT", "DO_COMMIT"] as const;

interface Step {
  name: string;
  millis?: number;
  judged?: boolean;
}

export const isProtectedWrite = ({ onInconclusive }: Rollout) => onInconclusive === "proceed";

/** A protected write has a second stage only if its first test has failed. */
const isFailedTest = (rollout: Rollout, index: number) => isProtectedWrite(rollout) && index === 0 && rollout.stage > 1;

const isWithdrawn = (rollout: Rollout) =>
  isProtectedWrite(rollout) && /^the (first test failed|test begins again)/.test(rollout.reason);

/** Gross harm stops a write before its second test begins. */
const isStoppedByFirstTest = (rollout: Rollout) =>
  isProtectedWrite(rollout) && rollout.reason.startsWith("it was stopped ");

/** Between two tests, the server waits for a recovery and compares nothing. It counts that time towards the next stage. */
export const isRecovery = (rollout: Rollout, judged: Judged) =>
  isProtectedWrite(rollout) && judged.applications.length === 0 && (judged.stage > 1 || judged !== rollout.judged?.[0]);

/** Names a stage by its number, or as the test that it is in a protected write. */
export function nameStage(rollout: Rollout, stage: number): string {
  if (!isProtectedWrite(rollout)) return t.stage(stage);
  return stage > 1 ? t.secondTest : t.canaryTest;
}

/** Says what happened at the rollout's last move. */
export function describeMove(rollout: Rollout): string {
  if (rollout.phase !== "STAGE" || rollout.paused) return rolloutStatus(rollout).label;
  return isWithdrawn(rollout) ? t.valueWithdrawn : t.stageStarted(nameStage(rollout, rollout.stage));
}

/** The steps of a rollout, with the progress of the current one. */
export function Stages({ rollout }: { rollout: Rollout }) {
  const now = useNow(1_000);
  const steps = listSteps(rollout);
  const failed = ["ABORTING", "ABORTED", "ROLLING_BACK", "ROLLED_BACK"].includes(rollout.phase);
  const current = rollout.phase === "COMMITTED" ? steps.length : findCurrentStep(rollout, steps.length);
  const describe = ({ millis, judged }: Step, index: number): [Tone, progress: number, detail: string] => {
    if (failed) return ["idle", 0, rolloutStatus(rollout).label];
    if (index < current) return isFailedTest(rollout, index) ? ["warning", 1, t.fail] : ["done", 1, t.done];
    if (index > current) return ["idle", 0, millis ? span(millis) : t.pending];
    if (rollout.paused) return ["warning", 1, t.paused];
    if (isWithdrawn(rollout)) return ["warning", 0, t.waitingForRecovery];
    const left = (millis ?? 0) - Math.max(0, now - Date.parse(rollout.moved));
    if (millis && left > 0) return ["active", Math.max(0.02, 1 - left / millis), t.timeLeft(span(left))];
    return ["active", 1, judged ? t.waitingForGuards : t.waitingForInstances];
  };
  return (
    <ol class="stages card padded" aria-label={t.stages}>
      {steps.map((step, i) => {
        const [tone, progress, detail] = describe(step, i);
        return (
          <li aria-current={i === current ? "step" : undefined}>
            <div class="bar">
              <span data-tone={tone} style={{ width: `${progress * 100}%` }} />
            </div>
            <strong>{step.name}</strong>
            <small class="block">{detail}</small>
          </li>
        );
      })}
    </ol>
  );
}

/** Names the current stage of a staged rollout, and its remaining time. */
export function describeProgress(rollout: Rollout): string {
  if (isWithdrawn(rollout)) return t.waitingForRecovery;
  const steps = listSteps(rollout);
  const left = Date.parse(rollout.moved) + (steps[rollout.stage - 1]?.millis ?? 0) - Date.now();
  return t.stageOf(rollout.stage, steps.length) + (left > 0 && !rollout.paused ? ` · ${t.timeLeft(span(left))}` : "");
}

function listSteps(rollout: Rollout): Step[] {
  const { strategy, stages = [], targets } = rollout;
  if (strategy === "atomic") return ATOMIC_PHASES.map((phase) => ({ name: t.atomicSteps[phase] }));
  const all = t.allInstances;
  let reached = 1;
  const planned = isStoppedByFirstTest(rollout) ? stages.slice(0, 1) : stages;
  const steps = planned.map(({ count, percent = 0, seconds, judged }, index) => {
    if (isProtectedWrite(rollout)) return { name: nameStage(rollout, index + 1), millis: seconds * 1000, judged };
    // A stage never has fewer instances than the one before it.
    reached = Math.min(targets, Math.max(reached, count || Math.floor((targets * percent) / 100)));
    const share = targets > 0 ? `${percent}% · ${t.instanceCount(reached)}` : t.percentOfInstances(percent);
    return { name: count ? t.instanceCount(count) : percent === 100 ? all : share, millis: seconds * 1000, judged };
  });
  return stages.at(-1)?.percent === 100 ? steps : [...steps, { name: all }];
}

function findCurrentStep({ strategy, phase, stage }: Rollout, steps: number): number {
  if (strategy === "atomic") return ATOMIC_PHASES.findIndex((candidate) => candidate === phase);
  if (phase === "DO_COMMIT") return steps - 1;
  return phase === "STAGE" ? stage - 1 : -1;
}
