import type { WriteTest } from "../api/generated";
import type { Judged, Rollout } from "../api/types";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import type { Tone } from "./status";
import { span, useNow } from "./time";

const ATOMIC_PHASES = ["CAN_COMMIT", "PRE_COMMIT", "DO_COMMIT"] as const;

interface PlannedStep {
  name: string;
  millis?: number;
  judged?: boolean;
}

interface Step {
  name: string;
  tone: Tone;
  /** From 0 to 1. */
  progress: number;
  detail: string;
  current?: boolean;
  notes?: string[];
}

export const isProtectedWrite = ({ onInconclusive }: Rollout) => onInconclusive === "proceed";

/** Names the phase of a rollout. The server says whether one that has failed was stopped before it reached all instances. */
export function namePhase({ phase, stopped, ended }: Rollout): string {
  return stopped ? (ended ? t.writeStopped : t.phases.ABORTING) : t.phases[phase];
}

const isStopped = ({ phase }: Rollout) => ["ABORTING", "ABORTED", "ROLLING_BACK", "ROLLED_BACK"].includes(phase);

/** Between two tests, the server waits for a recovery and compares nothing. It counts that time towards the next stage. */
export const isRecovery = (rollout: Rollout, judged: Judged) =>
  isProtectedWrite(rollout) && judged.applications.length === 0 && (judged.stage > 1 || judged !== rollout.judged?.[0]);

/** Names a stage by its number, or as the test that it is in a protected write. */
export function nameStage(rollout: Rollout, stage: number): string {
  if (!isProtectedWrite(rollout)) return t.stage(stage);
  return stage > 1 ? t.secondTest : t.canaryTest;
}

/** The steps of a rollout, with the progress of the current one. */
export function Stages({ rollout }: { rollout: Rollout }) {
  return (
    <ol class="stages card padded" aria-label={t.stages}>
      {listSteps(rollout, useNow(1_000)).map(({ name, tone, progress, detail, current, notes }) => (
        <li aria-current={current ? "step" : undefined}>
          <div class="bar">
            <span data-tone={tone} style={{ width: `${progress * 100}%` }} />
          </div>
          <strong>{name}</strong>
          {[detail, ...(notes ?? [])].map((line) => line && <small class="block">{line}</small>)}
        </li>
      ))}
    </ol>
  );
}

/** Returns what has happened in each step of a rollout, and what is to come. */
export function listSteps(rollout: Rollout, now: number): Step[] {
  if (isProtectedWrite(rollout)) return [...listTests(rollout, now), describeRelease(rollout, now)];
  const planned = planSteps(rollout);
  const current = findCurrentStep(rollout, planned.length);
  return planned.map((step, index): Step => {
    const { name, millis } = step;
    if (index < current) return { name, tone: "done", progress: 1, detail: t.done };
    if (!isStopped(rollout))
      return index === current
        ? describeCurrent(rollout, step, now)
        : { name, tone: "idle", progress: 0, detail: millis ? span(millis) : t.pending };
    if (index === current) return { name, tone: "failed", progress: 1, detail: namePhase(rollout) };
    // Only the last stage leads to all instances, and the record does not say whether it has.
    return {
      name,
      tone: "idle",
      progress: 0,
      detail:
        index < planned.length - 1 || current < index - 1 || rollout.stop?.cause === "guard"
          ? t.notReached
          : t.notReleased,
    };
  });
}

const TEST_TONES: Record<string, Tone> = { passed: "done", failed: "failed" };

function listTests(rollout: Rollout, now: number): Step[] {
  const { tests = [], phase, stage, withdrawn } = rollout;
  const [first] = planSteps(rollout);
  const steps = tests.map(({ number, outcome, canaries, reason }: WriteTest): Step => {
    const name = nameStage(rollout, number);
    const notes = [canaries.join(", "), outcome === "failed" && !isStopped(rollout) ? localize(reason ?? "") : ""];
    if (outcome === "running") return { ...describeCurrent(rollout, { ...first, name }, now), notes };
    return {
      name,
      tone: TEST_TONES[outcome] ?? "warning",
      progress: 1,
      detail: translate(t.testOutcomes, outcome),
      notes,
    };
  });
  const next = { name: nameStage(rollout, stage), progress: 0 };
  if (withdrawn) return [...steps, { ...next, tone: "warning", detail: t.waitingForRecovery, current: true }];
  const isAhead = tests.length === 0 && !isStopped(rollout) && phase !== "DO_COMMIT" && phase !== "COMMITTED";
  return isAhead ? [{ ...next, tone: "idle", detail: t.phases[phase], current: true }] : steps;
}

function describeRelease(rollout: Rollout, now: number): Step {
  const name = t.allInstances;
  if (rollout.phase === "COMMITTED") return { name, tone: "done", progress: 1, detail: t.done };
  if (rollout.phase === "DO_COMMIT") return describeCurrent(rollout, { name }, now);
  if (!isStopped(rollout)) return { name, tone: "idle", progress: 0, detail: t.pending };
  const last = rollout.tests?.at(-1);
  const cause = rollout.stop?.cause;
  if (last?.outcome === "passed" || last?.outcome === "not-judged")
    return { name, tone: "failed", progress: 1, detail: namePhase(rollout) };
  // Somebody may have advanced it between two tests.
  const isCertain =
    rollout.phase.startsWith("ABORT") ||
    last?.outcome === "stopped" ||
    ["guard", "untested", "cancel"].includes(cause ?? "");
  return { name, tone: "idle", progress: 0, detail: isCertain ? t.notReached : t.notReleased };
}

function describeCurrent(rollout: Rollout, { name, millis = 0, judged }: PlannedStep, now: number): Step {
  const step = { name, current: true, tone: "active", progress: 1 } as const;
  if (rollout.paused) return { ...step, tone: "warning", detail: t.paused };
  const left = millis - Math.max(0, now - Date.parse(rollout.moved));
  if (left > 0) return { ...step, progress: Math.max(0.02, 1 - left / millis), detail: t.timeLeft(span(left)) };
  return { ...step, detail: judged ? t.waitingForGuards : t.waitingForInstances };
}

/** Names the current stage of a staged rollout, and its remaining time. */
export function describeProgress(rollout: Rollout): string {
  if (rollout.withdrawn) return t.waitingForRecovery;
  const steps = planSteps(rollout);
  const left = Date.parse(rollout.moved) + (steps[rollout.stage - 1]?.millis ?? 0) - Date.now();
  return t.stageOf(rollout.stage, steps.length) + (left > 0 && !rollout.paused ? ` · ${t.timeLeft(span(left))}` : "");
}

function planSteps(rollout: Rollout): PlannedStep[] {
  const { strategy, stages = [], targets } = rollout;
  if (strategy === "atomic") return ATOMIC_PHASES.map((phase) => ({ name: t.atomicSteps[phase] }));
  const all = t.allInstances;
  let reached = 1;
  const steps = stages.map(({ count, percent = 0, seconds, judged }) => {
    // A stage never has fewer instances than the one before it.
    reached = Math.min(targets, Math.max(reached, count || Math.floor((targets * percent) / 100)));
    const share = targets > 0 ? `${percent}% · ${t.instanceCount(reached)}` : t.percentOfInstances(percent);
    return { name: count ? t.instanceCount(count) : percent === 100 ? all : share, millis: seconds * 1000, judged };
  });
  return stages.at(-1)?.percent === 100 ? steps : [...steps, { name: all }];
}

/** For a stopped rollout, returns the last step that is known to have begun. */
function findCurrentStep(rollout: Rollout, steps: number): number {
  const { strategy, phase, stage } = rollout;
  if (phase === "COMMITTED") return steps;
  const hasSwitched = phase === "DO_COMMIT" || (phase.startsWith("ROLL") && stage === 0);
  if (hasSwitched) return steps - 1;
  if (strategy === "atomic") return isStopped(rollout) ? 0 : ATOMIC_PHASES.findIndex((each) => each === phase);
  return phase === "STAGE" || phase.startsWith("ROLL") ? stage - 1 : -1;
}
