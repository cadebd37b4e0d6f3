import { useState } from "preact/hooks";
import { filePath, locate, readVersion } from "../../api/files";
import type { GrayRuleList } from "../../api/generated";
import { api, invalidInput, read, type Query } from "../../api/http";
import { mutate } from "../../api/live";
import { useProblemSubjects } from "../../api/problems";
import { checkApprovals } from "../../api/refusals";
import { checkPermission, currentUser } from "../../api/rights";
import type { Change, ChangeDetails, Coordinate } from "../../api/types";
import { at, go } from "../../components/here";
import { openDrafts, type Draft } from "../../components/drafts";
import { PlanFields, TimeFields, toPlan } from "../../release/plan";
import { releaseLabel } from "../../release/release-dialog";
import { releaseChange, releaseInEmergency } from "../../release/submit";
import { isSameContent } from "../../text/content";
import { Button } from "../../ui/button";
import { confirmAction, openDialog, watchDialog } from "../../ui/dialog";
import { showFailure } from "../../ui/dialog-state";
import { t } from "../../i18n/words";
import { editedContent } from "./edits";
import { PlanSummary } from "../../release/plan-summary";
import { countApprovals, useEnvironment } from "../../api/estate";
import { UndoDialog } from "../../release/undo-dialog";
import { GatedDialog } from "../../release/gated-dialog";

interface Props {
  env: string;
  change: ChangeDetails;
  reviewed: string | undefined;
  /** Whether a file has had another release since the request was made. */
  outdated: boolean;
}

/** The steps that a change request allows in its current state. */
export function ChangeActions({ env, change, reviewed, outdated }: Props) {
  const { id, state, author, approvers } = change;
  const files = change.edits.map((edit) => locate(env, edit));
  const user = currentUser.value?.name ?? "";
  const step = (name: string, query?: Query) =>
    mutate<Change>("POST", api`envs/${env}/changes/${id}/${name}`, { query });
  const cannotEdit = checkPermission(files, "edit") ?? (author !== user && t.onlyAuthor);
  const conflict = outdated && t.outdatedChange;
  const cannotApprove =
    checkPermission(files, "approve") ??
    ((author === user && t.ownChange) ||
      (change.callerIsCoauthor === true && t.ownValues) ||
      (approvers.includes(user) && t.alreadyApproved) ||
      (reviewed !== change.digest && t.editedSinceOpened) ||
      conflict);
  const cannotRelease = checkPermission(files, "release");

  const withdraw = () =>
    confirmAction({
      action: t.withdraw,
      effect: t.withdrawEffect,
      run: () => step("reopen").then(() => openInEditor(env, change)),
    });
  const reject = () =>
    confirmAction({
      action: t.reject,
      asksReason: true,
      effect: t.rejectEffect,
      run: async (message) => {
        await step("reject", { message });
        // A request stores only the reason, and only administrators can read the audit log.
        await mutate("POST", api`envs/${env}/changes/${id}/comments`, { body: { text: t.rejectedComment } }).catch(
          showFailure,
        );
      },
    });
  const close = () =>
    confirmAction({
      action: t.closeRequest,
      asksReason: true,
      effect: t.closeRequestEffect,
      run: (message) => step("close", { message }),
    });
  const rollBack = () => openDialog(<UndoDialog env={env} target={{ change: id }} />);
  const cancelSchedule = () =>
    confirmAction({ action: t.cancelSchedule, effect: t.cancelScheduleEffect, run: () => step("schedule") });
  const held =
    useProblemSubjects("schedule-held").includes(`${env}/${id}`) && Date.parse(change.due ?? "") > Date.now();
  const confirmSchedule = () => step("schedule", { at: change.due });
  const confirmEmergency = () =>
    confirmAction({
      action: t.emergencyRelease,
      asksReason: true,
      effect: t.emergencyEffect,
      run: (message) => releaseInEmergency(env, id, message),
    });
  const environment = useEnvironment(env);
  const needed = change.requiredApprovals ?? countApprovals(environment, files);
  // A canary rule takes no rollout, and an approval covers the strategy.
  const fixedPlan = change.edits.some((edit) => edit.canary) || needed > 0;
  const release = () => openDialog(<ReleaseChangeDialog {...{ env, change, files, fixedPlan }} />);
  const submitted = state === "REVIEW" || state === "APPROVED";
  return (
    <>
      {submitted && <Button label={t.withdraw} blocked={cannotEdit} onClick={withdraw} />}
      {(submitted || state === "DRAFT") &&
        (author === user ? (
          <Button kind="danger" label={t.closeRequest} blocked={cannotEdit} onClick={close} />
        ) : (
          <Button kind="danger" label={t.reject} blocked={checkPermission(files, "approve")} onClick={reject} />
        ))}
      {(submitted || state === "DRAFT") && !checkPermission(files, "release", "emergency") && (
        <Button kind="danger" label={t.emergencyRelease} blocked={conflict} onClick={confirmEmergency} />
      )}
      {state === "DRAFT" && (
        <>
          <Button label={t.edit} blocked={cannotEdit} onClick={() => openInEditor(env, change)} />
          <Button
            kind="primary"
            label={t.requestApproval}
            blocked={checkPermission(files, "edit")}
            onClick={() => step("submit")}
          />
        </>
      )}
      {state === "REVIEW" && (
        <Button
          kind="primary"
          label={change.releasesOnApproval && approvers.length + 1 >= needed ? t.approveAndRelease : t.approve}
          blocked={cannotApprove}
          onClick={() => step("approve", { digest: reviewed })}
        />
      )}
      {held && <Button label={t.confirmSchedule} blocked={cannotRelease} onClick={confirmSchedule} />}
      {change.due && <Button label={t.cancelSchedule} blocked={cannotRelease} onClick={cancelSchedule} />}
      {state === "APPROVED" && (
        <Button
          kind="primary"
          label={t.releaseAction}
          blocked={cannotRelease ?? checkApprovals(change, needed) ?? conflict}
          onClick={release}
        />
      )}
      {state === "RELEASED" && !change.undoneBy && (
        <Button kind="danger" label={t.rollBack} blocked={checkPermission(files, "rollback")} onClick={rollBack} />
      )}
      {state === "REJECTED" && (
        <Button
          label={t.editAndRetry}
          blocked={checkPermission(files, "edit")}
          onClick={() => openInEditor(env, change)}
        />
      )}
    </>
  );
}

async function openInEditor(env: string, { id, edits }: Change): Promise<void> {
  if (edits.length === 1 && edits[0]!.canary) return openCanary(env, edits[0]!);
  if (edits.some((edit) => edit.settings?.length)) throw invalidInput(t.changeHasSettings);
  const drafts = edits
    .filter((edit) => !edit.delete)
    .map(async (edit): Promise<Draft> => {
      const file = locate(env, edit);
      const base = await readVersion(file, edit.base);
      if (base.encoding === "bytes" || edit.text?.includes("\ufffd")) throw invalidInput(t.notText);
      return { file, base, content: editedContent(edit, base), change: id };
    });
  openDrafts(await Promise.all(drafts));
}

/** Opens the values of a canary request as a draft for its rule, or the list of rules if the rule has these values. */
async function openCanary(env: string, edit: Change["edits"][number]): Promise<void> {
  const file = locate(env, edit);
  const base = await readVersion(file, edit.base);
  if (base.encoding === "bytes" || edit.text?.includes("\ufffd")) throw invalidInput(t.notText);
  const content = editedContent(edit, base);
  const { rules } = await read<GrayRuleList>(`${filePath(file)}/gray`, { query: { cluster: file.cluster } });
  const rule = rules.find(({ name }) => name === edit.canary);
  if (rule && isSameContent(content, await readVersion(file, rule.release))) go(at.file(file, { tab: "gray" }));
  else openDrafts([{ file, base, content, rule: edit.canary }]);
}

interface ReleaseProps extends Pick<Props, "env" | "change"> {
  files: Coordinate[];
  /** Whether only the time of the release can be chosen. */
  fixedPlan: boolean;
}

function ReleaseChangeDialog({ env, change, files, fixedPlan }: ReleaseProps) {
  const [plan, setPlan] = useState(() => toPlan(change));
  const submit = async () => {
    const isOpen = watchDialog();
    const page = await releaseChange(env, change.id, plan);
    if (isOpen()) go(page);
  };
  return (
    <GatedDialog
      env={env}
      exempt={plan.due !== undefined}
      large
      title={t.releaseTo(env)}
      action={releaseLabel(env, plan)}
      onSubmit={submit}
    >
      {fixedPlan ? (
        <>
          <p>{t.releaseApproved}</p>
          <PlanSummary rollout={change.rollout ?? {}} />
          {!change.releaseAt && <TimeFields plan={plan} onChange={setPlan} />}
        </>
      ) : (
        <PlanFields files={files} plan={plan} onChange={setPlan} />
      )}
    </GatedDialog>
  );
}
