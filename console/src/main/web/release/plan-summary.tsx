import type { RolloutRequest } from "../api/types";
import { t, translate } from "../i18n/words";

/** Shows every setting of a planned rollout, because an approval covers them all. */
export function PlanSummary({ rollout }: { rollout: RolloutRequest }) {
  const { strategy = "default", stages, guards, taken = "refuse", tolerance = {}, restart, ...others } = rollout;
  const { enabled: restarts = restart !== undefined, ...pace } = restart ?? {};
  const { inconclusive, ...tolerated } = tolerance;
  const rest = Object.entries({
    ...others,
    ...tolerated,
    ...pace,
    ...(restart && !restarts && { restart: false }),
  }).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const rows = [
    [t.strategy, translate(t.strategies, strategy)],
    [t.stages, strategy === "progressive" && stages && [...stages.map(describeStage), t.allInstances].join(" → ")],
    [t.guards, guards && describeGuards(guards)],
    [t.ifInconclusive, guards && (inconclusive === "revert" ? t.abort : t.pause)],
    [t.restarts, restarts && t.restartInstances],
    [t.ifOtherRollout, taken !== "refuse" && translate(t.ifLocked, taken)],
    [t.details, rest.join("\n")],
  ];
  return (
    <dl class="facts">
      {rows.map(
        ([name, value]) =>
          value && (
            <div>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

function describeStage({ count, percent = 0, seconds }: NonNullable<RolloutRequest["stages"]>[number]): string {
  const size = count ? t.instanceCount(count) : t.percentOfInstances(percent);
  return seconds ? `${size} (${seconds % 60 === 0 ? t.minutes(seconds / 60) : t.seconds(seconds)})` : size;
}

/** Describes the guards that the release dialog writes. Other guards are shown as they were written. */
function describeGuards(text: string): string {
  try {
    const { guards, ...others } = JSON.parse(text) as { guards: (string | Record<string, string>)[] };
    return Object.keys(others).length > 0 ? text : guards.map(describeGuard).join("\n");
  } catch {
    return text;
  }
}

function describeGuard(guard: string | Record<string, string>): string {
  if (typeof guard === "string") return guard === "default" ? t.defaultGuards : guard;
  if (Object.keys(guard).join() !== "name,expr,worse,margin") return JSON.stringify(guard);
  return `${guard.name}: ${guard.expr} ${translate(t.guardDirections, guard.worse!)} ${guard.margin}`;
}
