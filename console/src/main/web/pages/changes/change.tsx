import type { ChangeDetailsCanaryDiff, DraftDiffResponse, GuardReadiness, VoteResponse } from "../../api/generated";
import { useLayoutEffect, useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../../api/estate";
import { fileLabel, filePath, locate, readVersion } from "../../api/files";
import { api, call, read, withQuery } from "../../api/http";
import { ONCE, useLive, useReading } from "../../api/live";
import { checkAdministrator } from "../../api/rights";
import { useSeen } from "../../api/seen";
import type { Change, ChangeDetails, InstancePage } from "../../api/types";
import { ContentDiff } from "../../components/difference";
import { at } from "../../components/here";
import { LiveForecast } from "../../components/forecast";
import { UnreachableNotices } from "../../components/instances";
import { ProblemNotices } from "../../components/problems";
import { ChangedEntries } from "../../components/values";
import { PlanSummary } from "../../release/plan-summary";
import { DeletionNotice, changesSecret } from "../../release/rollback-dialog";
import { Button } from "../../ui/button";
import { Card, Empty, Stat } from "../../ui/card";
import { Checkbox } from "../../ui/fields";
import { Page } from "../../ui/page";
import { usePortion } from "../../ui/portion";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Ago, fully } from "../../ui/time";
import { localize, translateMessage } from "../../i18n/server";
import { t } from "../../i18n/words";
import { ReleaseEffects } from "../file/key-facts";
import { editedContent } from "./edits";
import { ChangeActions } from "./actions";
import { changeStatus, changeTitle, wasRolledBack } from "./changes";
import { Comments } from "./comments";

/** Starts a line that the server adds to a message. What users wrote is not translated. */
const UNKNOWN_AUTHORS = "These authors match no known user";

/** A change request: its diffs, the instances that it affects, and its approvals. */
export function ChangePage({ env, id }: { env: string; id: string }) {
  const live = useLive<ChangeDetails>(api`envs/${env}/changes/${id}`);
  const change = live.value;
  const open = ["DRAFT", "REVIEW", "APPROVED"].includes(change?.state ?? "");
  const outdated = new Set(
    change?.edits
      .filter(({ application, cluster, file }) =>
        change.conflicts?.includes(`${env}/${application}/${cluster}/${file}`),
      )
      .map(fileLabel),
  );
  const [shownEdits, moreEdits] = usePortion(change?.edits ?? [], 20);
  const environment = useEnvironment(env);
  const required = change?.requiredApprovals ?? countApprovals(environment, change?.edits ?? []);
  const needed =
    change?.state === "RELEASED" || change?.state === "RELEASING"
      ? Math.min(required, change.approvers.length)
      : required;
  // An approval names the content that was on the screen first, not what a refresh has put there since.
  const [reviewed, setReviewed] = useState<string>();
  useLayoutEffect(() => setReviewed(reviewed ?? change?.digest), [change?.digest]);
  return (
    <Page
      title={(change && changeTitle(change)) || t.change}
      crumbs={[{ name: t.changes, to: at.section(env, "changes") }, { name: id }]}
      status={
        change &&
        (outdated.size > 0 && !wasRolledBack(change) ? (
          <Pill tone="warning" label={t.outdated} hint={[...outdated].join(", ")} />
        ) : (
          <Pill {...changeStatus(change)} />
        ))
      }
      actions={change && <ChangeActions env={env} change={change} reviewed={reviewed} outdated={outdated.size > 0} />}
    >
      <Shown of={live}>
        {({ state, message, digest, author, created, approvers, reviewers = [], due, note, edits, canaryDiff }) => (
          <>
            {state === "REVIEW" && reviewed !== digest && (
              <Notice tone="warning" action={<Button label={t.reviewedAgain} onClick={() => setReviewed(digest)} />}>
                {t.editedSinceOpened}
              </Notice>
            )}
            {state === "REVIEW" && change!.callerIsCoauthor && <Notice tone="active">{t.needsOtherApprover}</Notice>}
            {state === "REJECTED" ? (
              <Notice
                tone={change!.closed ? "idle" : "failed"}
                action={
                  !checkAdministrator() && (
                    <Button label={t.audit} href={withQuery(at.audit, { target: `${env}/${id}` })} />
                  )
                }
              >
                {change!.closed ? translateMessage(note) : note || t.changeStates.REJECTED}
              </Notice>
            ) : (
              note && <Notice tone="warning">{localize(note)}</Notice>
            )}
            {message
              .split("\n")
              .slice(1)
              .filter(Boolean)
              .map((line) => (
                <Notice tone="active">{line.startsWith(UNKNOWN_AUTHORS) ? localize(line) : line}</Notice>
              ))}
            {open && outdated.size === 0 && !wasRolledBack(change!) && <VoteNotice env={env} id={id} digest={digest} />}
            {open && <ProblemNotices env={env} about={edits} />}
            {due && <Notice tone="active">{t.due(fully(new Date(due)))}</Notice>}
            <div class="fields">
              <Stat label={t.author} value={author}>
                <Ago at={created} />
              </Stat>
              <Stat
                label={t.approvals}
                value={environment && (needed === 0 ? t.notRequired : t.countOf(approvers.length, needed))}
              >
                <span class="row">
                  {approvers.map((name) => (
                    <Pill tone="done" label={name} hint={t.decisionOutcomes.APPROVED} />
                  ))}
                  {reviewers
                    .filter((name) => open && !approvers.some((other) => other.toLowerCase() === name.toLowerCase()))
                    .map((name) => (
                      <Pill tone="idle" label={name} hint={t.pending} />
                    ))}
                  {state === "REVIEW" && required > approvers.length && t.needsApprovals(required - approvers.length)}
                </span>
              </Stat>
              <Stat label={t.files} value={edits.length} />
            </div>
            <PlanCard env={env} change={change!} open={open} />
            {canaryDiff && <CanaryCard diff={canaryDiff} />}
            {shownEdits.map((edit) => (
              <EditCard
                key={fileLabel(edit)}
                env={env}
                id={id}
                edit={edit}
                open={open}
                outdated={outdated.has(fileLabel(edit))}
              />
            ))}
            {moreEdits}
            <Comments env={env} change={change!} />
          </>
        )}
      </Shown>
    </Page>
  );
}

/** What the running instances say about a content. They are asked once for each content, because that costs them work. */
function VoteNotice({ env, id, digest }: { env: string; id: string; digest: string | undefined }) {
  const path = api`envs/${env}/changes/${id}/vote`;
  const vote = useReading(`${path} ${digest}`, (signal) => read<VoteResponse>(path, { signal }), ONCE);
  return <LiveForecast of={vote} />;
}

function PlanCard({ env, change, open }: { env: string; change: ChangeDetails; open: boolean }) {
  const { id, releaseAt, scheduledRollout: rollout = change.rollout } = change;
  const path = open && rollout?.guards ? api`envs/${env}/changes/${id}/guards` : undefined;
  const problem = useLive<GuardReadiness>(path, {}, 30).value?.problem;
  if (!rollout && !releaseAt && !change.intended) return null;
  return (
    <Card
      padded
      title={change.due ? t.scheduledPlan : t.requestedPlan}
      extra={releaseAt && !change.due && <Pill tone="active" label={fully(new Date(releaseAt))} />}
    >
      <PlanSummary rollout={rollout ?? {}} />
      {change.intended && (
        <Notice tone="warning">
          <strong>{t.intendedEffect}</strong> {t.intendedHelp}
        </Notice>
      )}
      {problem && (
        <Notice tone="warning">
          <strong>{t.guardsNotReady}</strong> {localize(problem)}
        </Notice>
      )}
    </Card>
  );
}

/** What changes for the instances of a rule. The diff below it compares with the file, which they do not run. */
function CanaryCard({ diff }: { diff: ChangeDetailsCanaryDiff }) {
  return (
    <Card title={t.comparedWithRule}>
      {diff.keys.length + diff.lines.length > 0 ? <ChangedEntries {...diff} /> : <Empty text={t.ruleKeepsValues} />}
    </Card>
  );
}

interface EditCardProps {
  env: string;
  id: string;
  edit: Change["edits"][number];
  open: boolean;
  outdated: boolean;
}

function EditCard({ env, id, edit, open, outdated }: EditCardProps) {
  const file = locate(env, edit);
  const base = useReading(edit.base, (signal) => readVersion(file, edit.base, signal), ONCE);
  const impact = useLive<Pick<InstancePage, "count" | "unreachable">>(
    open && !edit.canary ? `${filePath(file)}/blast` : undefined,
    { cluster: edit.cluster },
    15,
  ).value;
  const isText = edit.text !== undefined && !edit.text.includes("\ufffd");
  const keys = useReading(
    edit.base > 0 && isText ? `${edit.base} ${edit.text}` : undefined,
    (signal) =>
      call<DraftDiffResponse>("POST", `${filePath(file)}/draft/diff`, {
        query: { cluster: edit.cluster, base: edit.base },
        body: { text: edit.text },
        signal,
      }),
    ONCE,
  ).value?.keys;
  const [viewed, setViewed] = useSeen(`${env}/${id}/${at.file(file)}`, edit.text ?? "");
  return (
    <Card
      title={
        <a class="quiet" href={at.file(file)}>
          {fileLabel(file)}
        </a>
      }
      extra={impact && <small>{t.affects(impact.count)}</small>}
      actions={
        <Checkbox checked={viewed} onChange={() => setViewed(!viewed)}>
          {t.viewed}
        </Checkbox>
      }
    >
      {outdated && <Notice tone="warning">{edit.canary ? t.outdatedCanary : t.outdatedChange}</Notice>}
      <UnreachableNotices of={impact} />
      {!open && edit.release !== edit.base && <ReleaseEffects file={file} release={edit.release ?? 0} />}
      {edit.delete && <DeletionNotice />}
      {/* A file without keys, such as an encrypted certificate, has no list of keys that could say this. */}
      {!keys?.length &&
        edit.base > 0 &&
        edit.text !== undefined &&
        base.value &&
        changesSecret(base.value.text, edit.text) && <Notice tone="warning">{t.secretChanged}</Notice>}
      {edit.settings?.map((line) => (
        <Notice key={line} tone="warning">
          <code>{edit.canary ? localize(line) : line}</code>
        </Notice>
      ))}
      {!viewed && (
        <Shown of={base}>
          {(before) => {
            const after = editedContent(edit, before);
            return <ContentDiff before={before} after={after} keys={keys} />;
          }}
        </Shown>
      )}
    </Card>
  );
}
