import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../api/estate";
import { fileLabel } from "../api/files";
import type { VoteResponse } from "../api/generated";
import { api, call, toProblem } from "../api/http";
import { ONCE, useLive, useReading } from "../api/live";
import { checkPermission } from "../api/rights";
import type { ChangeDetails, Check } from "../api/types";
import { DraftDiff } from "../components/difference";
import { LiveForecast } from "../components/forecast";
import { at, go } from "../components/here";
import { Button } from "../ui/button";
import { Card } from "../ui/card";
import { closeDialog, watchDialog } from "../ui/dialog";
import { Checkbox, Field, toggleItem } from "../ui/fields";
import { FormValues } from "../ui/form";
import { usePortion } from "../ui/portion";
import { ErrorNotice } from "../ui/shown";
import { Notice, Pill } from "../ui/status";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { discardDraft, findDraft, openDrafts, useDrafts, type Draft } from "../components/drafts";
import { ProblemNotices } from "../components/problems";
import { checkDraft } from "./editing";
import { IntendedField } from "./intended";
import { MissedVersions } from "./missed-versions";
import { DEFAULT_PLAN, PlanFields, toPlan, type Plan } from "./plan";
import { ReviewerFields } from "./reviewers";
import { reviseTitle, submitDrafts, toFileEdit, type Route } from "./submit";
import { EmergencyField, SourceNotice } from "./emergency";
import { GatedDialog } from "./gated-dialog";

/** An operation that the server has planned and will carry out. The drafts only show its result. */
interface PlannedOperation {
  notices: ComponentChildren;
  blocked: string | false;
  /** Returns the address of the result. */
  submit: (message: string, plan: Plan, route: Route) => Promise<string>;
  planAgain: () => Promise<void>;
}

interface Props {
  drafts: Draft[];
  note?: string;
  /** The note to use if the user writes none. */
  defaultNote?: string;
  warning?: string;
  operation?: PlannedOperation;
  /** The page to open instead of the rollout's, if the release starts now. */
  nextPage?: string;
  /** The page that shows the first file, if that is not the file's own page. */
  filePage?: string;
  /** Creates what new files depend on, and runs the release. The dialog cannot validate these files alone. */
  withSetup?: (release: () => Promise<string>) => Promise<string>;
}

/** Shows the diffs of drafts in one environment, and releases them together or requests their approval. */
export function ReleaseDialog({
  drafts,
  note = "",
  defaultNote = "",
  warning,
  operation,
  nextPage,
  filePage,
  withSetup,
}: Props) {
  const {
    file: { environment: env },
    change,
  } = drafts[0]!;
  const others = useDrafts().filter(
    ({ file, rule }) =>
      !operation && file.environment === env && !rule && !drafts.some((draft) => at.file(draft.file) === at.file(file)),
  );
  const [selected, setSelected] = useState(() => [
    ...drafts,
    ...others.filter((draft) => change && draft.change === change),
  ]);
  const [plan, setPlan] = useState(DEFAULT_PLAN);
  const revised = useLive<ChangeDetails>(change && api`envs/${env}/changes/${change}`, {}, ONCE).value;
  useLayoutEffect(() => revised && setPlan(toPlan(revised)), [revised]);
  const checks = useReading(
    selected,
    (signal) =>
      Promise.all(
        selected.map(async (draft) =>
          withSetup && draft.base.release === 0 ? undefined : checkDraft(draft, signal, true),
        ),
      ),
    ONCE,
  );
  const files = selected.map((draft) => draft.file);
  const [shown, more] = usePortion(selected, 10);
  const [emergency, setEmergency] = useState(false);
  const [refused, setRefused] = useState(false);
  const [conflicted, setConflicted] = useState(false);
  const known = countApprovals(useEnvironment(env), files);
  const required = checks.value?.reduce((most, check) => Math.max(most, check?.approvals ?? known), 0) ?? known;
  const approvals = emergency ? 0 : required;
  const handsOver = !operation && !emergency && checkPermission(files, "release") !== undefined;
  const requests = approvals > 0 || handsOver;
  const policy = checks.value?.find((check) => check?.policy)?.policy;

  const outdated = selected.find((draft, i) => checks.value?.[i] && checks.value[i].current !== draft.base.release);
  const openForMerge = (draft: Draft) => {
    closeDialog();
    if (findDraft(draft.file) === draft) go(at.file(draft.file));
    else openDrafts([draft]);
  };
  const findObstacle = () => {
    if (!checks.value || (change && !revised)) return t.notChecked;
    if (outdated) return operation ? t.planOutdated : t.mergeFirst;
    if (operation?.blocked) return operation.blocked;
    // The server validates several files together on submit, because they may depend on each other.
    if (selected.length === 1 && checks.value[0]?.valid === false) return t.fixErrors;
    return requests ? undefined : checkPermission(files, "release");
  };
  const submit = async (values: FormValues) => {
    const isOpen = watchDialog();
    const route = emergency ? "emergency" : requests ? "approval" : policy ? "policy" : "release";
    const message = values.text("note") || defaultNote;
    const release = () => operation?.submit(message, plan, route) ?? submitDrafts(env, selected, message, plan, route);
    const result = await (withSetup ? withSetup(release) : release()).catch((failure: unknown) => {
      setRefused(true);
      setConflicted(toProblem(failure).code === "CONFLICT");
      // A new list is checked again, which finds the outdated draft.
      if (toProblem(failure).code === "CONFLICT") setSelected([...selected]);
      throw failure;
    });
    for (const draft of selected) if (findDraft(draft.file) === draft) discardDraft(draft.file);
    if (!isOpen()) return;
    if (filePage && result === at.file(drafts[0]!.file)) go(filePage);
    else go(nextPage && !requests && plan.due === undefined ? nextPage : result);
  };
  const action = emergency ? t.emergencyRelease : requests ? t.requestApproval : releaseLabel(env, plan);
  return (
    <GatedDialog
      env={env}
      exempt={emergency || requests || plan.due !== undefined}
      large
      title={t.reviewIn(env)}
      action={action}
      danger={emergency}
      blocked={checkPermission(files, "edit") ?? findObstacle()}
      onSubmit={submit}
    >
      {warning && <Notice tone="warning">{warning}</Notice>}
      {operation?.notices}
      {operation && (outdated || conflicted) && (
        <Notice tone="warning" action={<Button label={t.planAgain} onClick={operation.planAgain} />}>
          {t.planOutdated}
        </Notice>
      )}
      {outdated && !operation && (
        <Notice tone="warning" action={<Button label={t.openEditor} onClick={() => openForMerge(outdated)} />}>
          {fileLabel(outdated.file)}: {t.mergeFirst}
        </Notice>
      )}
      {checks.problem && <ErrorNotice problem={checks.problem} />}
      <ProblemNotices env={env} about={files} />
      {selected.length > 2 && <strong>{t.fileCount(selected.length)}</strong>}
      {shown.map((draft, i) => (
        <DraftReview key={at.file(draft.file)} draft={draft} check={checks.value?.[i]} refused={refused} />
      ))}
      {more}
      {!outdated && !refused && checks.value?.every(Boolean) && checks.value.some((check) => check?.valid) && (
        <DraftForecast env={env} drafts={selected} />
      )}
      {shown.map((draft, i) => {
        const missed = checks.value?.[i]?.missed;
        return (
          missed && (
            <MissedVersions
              key={at.file(draft.file)}
              draft={draft}
              missed={missed}
              own={[...drafts, ...others]}
              selected={selected}
              onSelect={operation ? undefined : setSelected}
            />
          )
        );
      })}
      {others.length > 0 && (
        <fieldset>
          <legend>{t.includeDrafts}</legend>
          {others.map((draft) => (
            <Checkbox checked={selected.includes(draft)} onChange={() => setSelected(toggleItem(selected, draft))}>
              {fileLabel(draft.file)}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <Field
        name="note"
        class="first"
        required={emergency}
        label={t.releaseNote}
        initial={note || drafts[0]!.note || (revised && reviseTitle(revised.message))}
        placeholder={emergency ? undefined : defaultNote}
        maxLength={500}
      />

      {!emergency &&
        shown.map(({ file, base }) => base.release > 0 && <SourceNotice key={at.file(file)} file={file} />)}
      <EmergencyField files={files} checked={emergency} onChange={setEmergency} />
      {!emergency && <PlanFields files={files} plan={plan} onChange={setPlan} policy={policy} />}
      {!emergency && (
        <IntendedField
          env={env}
          checked={!!plan.intended}
          onChange={(on) => setPlan({ ...plan, intended: on || undefined })}
        />
      )}
      {requests && (
        <ReviewerFields env={env} value={plan.reviewers} onChange={(reviewers) => setPlan({ ...plan, reviewers })} />
      )}
      {approvals > 0 && (
        <Notice tone="active">
          {t.approvalHelp(approvals)} {operation && t.releasesIfApproved}
        </Notice>
      )}
      {handsOver && approvals === 0 && <Notice tone="active">{t.releasedByOthers}</Notice>}
    </GatedDialog>
  );
}

/** The release does not wait for this dry run, because it has its own vote. */
function DraftForecast({ env, drafts }: { env: string; drafts: Draft[] }) {
  const vote = useReading(
    drafts,
    (signal) => {
      const edits = drafts.map(({ file, base, content }) => toFileEdit(file, base.release, content));
      return call<VoteResponse>("POST", api`envs/${env}/vote`, { body: { edits }, signal });
    },
    ONCE,
  );
  return <LiveForecast of={vote} />;
}

export function releaseLabel(env: string, plan: Plan): string {
  return plan.due !== undefined ? t.scheduleRelease : t.releaseTo(env);
}

/** The check does not include the vote of the instances, so a draft is not called valid once its release was refused. */
function DraftReview({ draft, check, refused }: { draft: Draft; check: Check | undefined; refused: boolean }) {
  return (
    <Card title={fileLabel(draft.file)} actions={check && !(refused && check.valid) && <CheckSummary check={check} />}>
      {check?.problem && <Notice tone="failed">{localize(check.problem.detail)}</Notice>}
      {check && check.unresolved.length > 0 && (
        <Notice tone="warning">{t.unresolved(check.unresolved.join(", "))}</Notice>
      )}
      <DraftDiff
        file={draft.file}
        before={draft.base}
        after={draft.content}
        keys={draft.base.release > 0 ? (check?.keys ?? []) : []}
      />
    </Card>
  );
}

export function CheckSummary({ check }: { check: Check }) {
  return (
    <>
      <Pill tone={check.valid ? "done" : "failed"} label={check.valid ? t.valid : t.invalid} />
      <small>{t.affects(check.instances)}</small>
    </>
  );
}
