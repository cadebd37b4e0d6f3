import { useLayoutEffect } from "preact/hooks";
import { api, invalidInput } from "../api/http";
import { ONCE, useLive } from "../api/live";
import type { ChangeDetails, Check, Coordinate, EnvironmentSettings, InstancePage, RolloutRequest } from "../api/types";
import { useSuggestedExpressions } from "../components/metrics";
import { describeHolder, useRolloutOf } from "../components/rollouts";
import { Segments } from "../ui/button";
import { Checkbox, Field, ListEditor, RowInput, Select } from "../ui/fields";
import { Notice } from "../ui/status";
import { formatLocalTime, parseLocalTime, zoneName } from "../ui/time";
import { t } from "../i18n/words";
import { PlanSummary } from "./plan-summary";

/** How a release reaches the instances. Numbers are kept as the user typed them. */
export interface Plan {
  strategy: "default" | "checked" | "atomic" | "progressive" | "immediate" | "planned";
  /** The rollout that a change request already has. The strategy `planned` keeps it. */
  planned?: RolloutRequest;
  stages: { size: string; unit: "count" | "percent"; minutes: string }[];
  guards: { name: string; expr: string; worse: "up" | "down"; margin: string }[];
  defaultGuards: boolean;
  /** Whether to request restarts. Otherwise the rollout policy and the environment decide. */
  restart: boolean;
  inconclusive: "hold" | "revert";
  /** What to do if another rollout has locked a file. */
  taken: "refuse" | "queue" | "override";
  /** The release time as it was typed. Absent for a release without delay. */
  due?: string;
  /** The requested reviewers, separated with commas. */
  reviewers: string;
  /** Whether the effect is intended, as with a maintenance page. */
  intended?: true;
}

export const DEFAULT_PLAN: Plan = {
  strategy: "default",
  stages: [
    { size: "1", unit: "count", minutes: "3" },
    { size: "10", unit: "percent", minutes: "3" },
    { size: "30", unit: "percent", minutes: "3" },
  ],
  guards: [],
  defaultGuards: false,
  restart: false,
  inconclusive: "hold",
  taken: "refuse",
  reviewers: "",
};

/** Returns the plan that keeps the rollout and the time of a change request. */
export function toPlan({
  rollout,
  scheduledRollout: planned = rollout,
  releaseAt,
  due = releaseAt,
  reviewers = [],
  intended,
}: ChangeDetails): Plan {
  return {
    ...DEFAULT_PLAN,
    reviewers: reviewers.join(", "),
    intended: intended || undefined,
    ...(planned && { strategy: "planned", planned, taken: (planned.taken as Plan["taken"] | undefined) ?? "refuse" }),
    due: due && Date.parse(due) > Date.now() ? formatLocalTime(due) : undefined,
  };
}

/** Returns whether the plan leaves the delivery to the environment and its rollout policies. */
export function isDefault({ strategy, taken, restart }: Plan): boolean {
  return strategy === "default" && taken === "refuse" && !restart;
}

/** Returns the fields of a request that starts a rollout. */
export function toRolloutRequest(plan: Plan): RolloutRequest {
  const { strategy, planned, stages, guards, defaultGuards, inconclusive, taken } = plan;
  if (strategy === "planned") return { ...planned, taken };
  const restart = plan.restart && { restart: { enabled: true } };
  if (strategy !== "progressive") return { strategy: strategy === "default" ? undefined : strategy, taken, ...restart };
  if (stages.length === 0) throw invalidInput(t.needsStage);
  const checks = [
    ...(defaultGuards ? ["default"] : []),
    ...guards.map((guard) => ({ ...guard, margin: `${guard.margin}%` })),
  ];
  return {
    strategy,
    taken,
    ...restart,
    stages: stages.map(({ size, unit, minutes }) => ({ [unit]: Number(size), seconds: Number(minutes) * 60 })),
    ...(checks.length > 0 && { guards: JSON.stringify({ guards: checks }), tolerance: { inconclusive } }),
  };
}

/** Returns the time of a scheduled release, and refuses one in the past. */
export function requireDueTime({ due }: Plan): string | undefined {
  if (due === undefined) return undefined;
  const time = parseLocalTime(due);
  if (!(Date.parse(time) > Date.now())) throw invalidInput(t.needsFutureTime);
  return time;
}

interface Props {
  files: Coordinate[];
  plan: Plan;
  onChange: (plan: Plan) => void;
  policy?: Check["policy"];
}

export function PlanFields({ files, plan, onChange, policy }: Props) {
  const update = (changes: Partial<Plan>) => onChange({ ...plan, ...changes });
  const { default: usual, planned, ...named } = t.strategies;
  const strategies = plan.planned ? { planned, ...named } : { default: usual, ...named };
  const holder = useRolloutOf(files);
  const protect = useLive<EnvironmentSettings>(files[0] && api`envs/${files[0].environment}/settings`, {}, 60).value
    ?.protect;
  const policyStages = policy?.stages.map(({ count, percent }) => count ?? `${percent}%`).join(", ") ?? "";
  const help = { ...t.strategyHelp, ...(plan.restart && t.strategyHelpWithRestarts) };
  return (
    <>
      <div class="stack tight">
        {plan.strategy === "planned" ? (
          <div class="inset">
            <PlanSummary rollout={plan.planned ?? {}} />
          </div>
        ) : (
          <small>
            {policy && plan.strategy === "default" ? t.followsPolicy(policy.name, policyStages) : help[plan.strategy]}
          </small>
        )}
        {protect && plan.strategy !== "immediate" && !plan.intended && <small>{t.protectionHelp}</small>}
        <details>
          <summary>{t.advanced}</summary>
          <Segments<Plan["strategy"]>
            label={t.strategy}
            value={plan.strategy}
            onChange={(strategy) => update({ strategy })}
            options={strategies}
          />
        </details>
      </div>
      {plan.strategy === "progressive" && files[0] && (
        <StageFields protect={protect} file={files[0]} plan={plan} update={update} />
      )}
      {plan.strategy !== "planned" && files[0] && <RestartField file={files[0]} plan={plan} update={update} />}
      <TimeFields plan={plan} onChange={onChange} />
      {holder && (
        <Select
          label={describeHolder(holder)}
          value={plan.taken}
          onChange={(taken) => update({ taken })}
          options={t.ifLocked}
        />
      )}
    </>
  );
}

export function TimeFields({ plan, onChange }: Pick<Props, "plan" | "onChange">) {
  return (
    <>
      <Checkbox
        checked={plan.due !== undefined}
        onChange={() => onChange({ ...plan, due: plan.due === undefined ? "" : undefined })}
      >
        {t.releaseLater}
      </Checkbox>
      {plan.due !== undefined && (
        <Field
          required
          type="datetime-local"
          label={`${t.time} (${zoneName()})`}
          value={plan.due}
          onInput={(event) => onChange({ ...plan, due: event.currentTarget.value })}
        />
      )}
    </>
  );
}

/** Offers restarts if an instance of the file's application has opted in. */
function RestartField({
  file,
  plan,
  update,
}: {
  file: Coordinate;
  plan: Plan;
  update: (changes: Partial<Plan>) => void;
}) {
  const path = api`envs/${file.environment}/instances`;
  const optedIn = useLive<InstancePage>(
    path,
    { app: file.application, q: "attune.restartable=true", limit: 1 },
    15,
  ).value;
  const all = useLive<InstancePage>(plan.restart ? path : undefined, { app: file.application, limit: 1 }, 15).value;
  if (!optedIn?.count && !plan.restart) return null;
  return (
    <>
      <Checkbox checked={plan.restart} onChange={() => update({ restart: !plan.restart })}>
        {t.restartInstances}
      </Checkbox>
      {plan.restart && <small>{t.restartHelp}</small>}
      {plan.restart && all?.count === 1 && <Notice tone="warning">{t.onlyInstance(all.instances[0]!.id)}</Notice>}
    </>
  );
}

/** Returns the default stages without those that would add none of so many instances. */
export function fitStages(instances: number): Plan["stages"] {
  const sizes = DEFAULT_PLAN.stages.map(({ size, unit }) =>
    Math.max(1, unit === "count" ? Number(size) : Math.floor((instances * Number(size)) / 100)),
  );
  return DEFAULT_PLAN.stages.filter((_, i) => sizes[i] !== sizes[i - 1]);
}

function StageFields({
  file,
  plan,
  protect,
  update,
}: {
  protect: boolean | undefined;
  file: Coordinate;
  plan: Plan;
  update: (changes: Partial<Plan>) => void;
}) {
  const count = useLive<InstancePage>(
    api`envs/${file.environment}/instances`,
    { app: file.application, limit: 1 },
    ONCE,
  ).value?.count;
  useLayoutEffect(() => {
    if (count && plan.stages === DEFAULT_PLAN.stages) update({ stages: fitStages(count) });
  }, [count]);
  const expressions = useSuggestedExpressions(file.environment, file.application);
  return (
    <div class="inset stack">
      <ListEditor<Plan["stages"][number]>
        label={t.stages}
        addLabel={t.addStage}
        items={plan.stages}
        blank={{ size: "50", unit: "percent", minutes: "3" }}
        onChange={(stages) => update({ stages })}
      >
        {(stage, set) => (
          <>
            <RowInput
              type="number"
              min={1}
              max={stage.unit === "percent" ? 100 : undefined}
              label={t.stageSize}
              value={stage.size}
              onValue={(size) => set({ size })}
            />
            <Select
              compact
              label={t.unit}
              options={t.stageUnits}
              value={stage.unit}
              onChange={(unit) => set({ unit })}
            />
            <RowInput
              type="number"
              min={0}
              step="any"
              label={t.stageMinutes}
              value={stage.minutes}
              onValue={(minutes) => set({ minutes })}
            />
            <small>{t.stageMinutes}</small>
          </>
        )}
      </ListEditor>
      <ListEditor<Plan["guards"][number]>
        label={t.guards}
        addLabel={t.addGuard}
        items={plan.guards}
        blank={{ name: "", expr: "", worse: "up", margin: "5" }}
        onChange={(guards) => update({ guards })}
      >
        {(guard, set) => (
          <>
            <RowInput type="text" size={10} label={t.name} value={guard.name} onValue={(name) => set({ name })} />
            <RowInput
              list="guard-expressions"
              label={t.expression}
              value={guard.expr}
              onValue={(expr) => set({ expr })}
            />
            <Select
              compact
              label={t.direction}
              options={t.guardDirections}
              value={guard.worse}
              onChange={(worse) => set({ worse })}
            />
            <RowInput
              type="number"
              min={0}
              step="any"
              label={t.margin}
              value={guard.margin}
              onValue={(margin) => set({ margin })}
            />
            %
          </>
        )}
      </ListEditor>
      <datalist id="guard-expressions">
        {expressions.map((value) => (
          <option value={value} />
        ))}
      </datalist>
      <Checkbox
        checked={plan.defaultGuards || (protect === true && !plan.intended)}
        disabled={protect && !plan.intended}
        onChange={() => update({ defaultGuards: !plan.defaultGuards })}
      >
        {t.defaultGuards}
      </Checkbox>
      {(plan.defaultGuards || plan.guards.length > 0) && (
        <Select
          label={t.ifInconclusive}
          options={{ hold: t.pause, revert: t.abort }}
          value={plan.inconclusive}
          onChange={(inconclusive) => update({ inconclusive })}
        />
      )}
    </div>
  );
}
