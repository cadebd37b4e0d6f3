import type { UndoPlan, UndoResponse } from "../api/generated";
import { api } from "../api/http";
import { ONCE, mutate } from "../api/live";
import { usePreview } from "../api/preview";
import type { Change } from "../api/types";
import { at } from "../components/here";
import { t } from "../i18n/words";
import { RollbackPlanDialog, type ReleaseOptions } from "./rollback-plan";
import { write } from "./submit";

interface Props {
  env: string;
  target: { write: number } | { change: string } | { rollout: number };
}

/** Shows what undoing one write would change, and does it. */
export function UndoDialog({ env, target }: Props) {
  const path = api`envs/${env}/undo`;
  const plan = usePreview<UndoPlan>(path, target, ONCE);
  const abortedRollout = plan.value?.abortedRollout;
  const title = "write" in target ? t.undoOnlyThis : t.rollBack;

  const release = async (options: ReleaseOptions) => {
    // As in `attune change rollback`, this route deletes the files that the change created, with only the permission to roll back.
    if ("change" in target && !options.emergency && !options.strategy) {
      const own = api`envs/${env}/changes/${target.change}/rollback`;
      return at.change(env, (await write<Change>("POST", own, { query: { ...options } }, t.undone)).id);
    }
    const done = await write<UndoResponse>(
      "POST",
      path,
      { query: { ...target, ...options } },
      abortedRollout ? t.abortingToast : t.undone,
    );
    if (done.abortedRollout) return at.rollout(env, done.abortedRollout);
    return "write" in target || !done.change ? undefined : at.change(env, done.change.id);
  };
  return (
    <RollbackPlanDialog
      env={env}
      plan={plan}
      title={`${title} · ${env}`}
      action={abortedRollout ? t.abort : title}
      submit={(message) => mutate("POST", `${path}/submit`, { query: { ...target, message } })}
      release={release}
    >
      <p>{abortedRollout ? t.undoAborts(abortedRollout) : t.undoHelp}</p>
    </RollbackPlanDialog>
  );
}
