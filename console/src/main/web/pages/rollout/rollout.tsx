import { useEffect, useState } from "preact/hooks";
import { describeFiles, locate, readVersion } from "../../api/files";
import { api, invalidInput, read } from "../../api/http";
import { mutate, ONCE, useLive } from "../../api/live";
import { checkAdvance } from "../../api/refusals";
import { checkPermission, currentUser } from "../../api/rights";
import type { ChangeDetails, InstancePage, Rollout, RolloutInstance } from "../../api/types";
import { update } from "../../api/updates";
import { at } from "../../components/here";
import { UnreachableNotices } from "../../components/instances";
import { RolloutTable, rolloutStatus } from "../../components/rollouts";
import { openDrafts } from "../../components/drafts";
import { ProblemNotices } from "../../components/problems";
import { MoveCards, type Move } from "../../release/rollback-dialog";
import { UndoDialog } from "../../release/undo-dialog";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { confirmAction, openDialog } from "../../ui/dialog";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { Events } from "./events";
import { Fleet } from "./fleet";
import { Guards } from "./guards";
import { useInstances } from "./instances";
import { isProtectedWrite, Stages } from "../../ui/stages";
import type { HistoryPage } from "../../api/generated";
import { Time } from "../../ui/time";
import { RepeatButton } from "../../release/repeat";

export function RolloutsPage({ env }: { env: string }) {
  const list = useLive<{ rollouts: Rollout[] }>(api`envs/${env}/rollouts`);
  return (
    <Page title={t.rollouts}>
      <Card>
        <Shown of={list}>{({ rollouts }) => <RolloutTable rollouts={rollouts} />}</Shown>
      </Card>
    </Page>
  );
}

/** One rollout: its stages, metric checks, diffs, instances and events. */
export function RolloutPage({ env, number }: { env: string; number: number }) {
  const path = api`envs/${env}/rollouts/${number}`;
  const [seconds, setSeconds] = useState(1);
  const live = useLive<Rollout>(path, {}, seconds);
  const fleet = useInstances(path, seconds);
  // The incremental responses do not name unreachable nodes.
  const reach = useLive<Pick<InstancePage, "unreachable">>(`${path}/instances`, { limit: 1 }, 15);
  const rollout = live.value;
  useEffect(() => setSeconds(rollout?.ended ? 30 : 1), [rollout?.ended]);
  const write = rollout?.phase === "COMMITTED" ? rollout.write : undefined;
  const history = useLive<HistoryPage>(write ? api`envs/${env}/history` : undefined, {
    before: write && write + 1,
    limit: 1,
  });
  const undone = history.value?.writes.find(({ revision }) => revision === write)?.undone;
  const instances = fleet.value?.instances ?? [];
  const crumbs = [
    { name: t.rollouts, to: at.section(env, "rollouts") },
    { name: rollout ? `#${number} · ${describeFiles(rollout.files)}` : `#${number}` },
    ...(rollout?.write ? [{ name: t.writeNumber(rollout.write) }] : []),
    ...(rollout?.change ? [{ name: t.change, to: at.change(env, rollout.change) }] : []),
  ];
  return (
    <Page
      title={rollout?.message || t.rollout(number)}
      crumbs={crumbs}
      status={rollout && (undone ? <Pill tone="reverted" label={t.undone} /> : <Pill {...rolloutStatus(rollout)} />)}
      actions={rollout && !undone && <RolloutActions rollout={rollout} path={path} />}
    >
      <Shown of={live}>
        {(now) => (
          <>
            {undone && (
              <Notice tone="reverted">
                <strong>{t.undoneBy(undone.by)}</strong> <Time at={undone.time} />
                <span class="block">{t.beforeTheUndo}</span>
              </Notice>
            )}
            <OutcomeNotices rollout={now} instances={instances} />
            <UnreachableNotices of={reach.value} />
            <ProblemNotices env={env} about={now.files} />
            <Stages rollout={now} />
            <Guards rollout={now} />
            <div class="columns">
              <div class="stack">{!now.restart?.pendingOnly && <MoveCards moves={listMoves(now)} />}</div>
              <div class="stack">
                {/* A write that was undone at once has stored no instances. */}
                {(now.strategy !== "checked" || now.targets > 0) && (
                  <Shown of={fleet}>
                    {({ notAsked }) => <Fleet instances={instances} notAsked={notAsked.length} phase={now.phase} />}
                  </Shown>
                )}
                <Events rollout={now} instances={instances} />
              </div>
            </div>
          </>
        )}
      </Shown>
    </Page>
  );
}

function listMoves({ environment, files }: Rollout): Move[] {
  return files.map((file) => ({ file: locate(environment, file), from: file.before, to: file.after }));
}

/** Ends the stage that the user has seen, and no later one. */
function advanceStage(path: string, shown: Rollout): Promise<unknown> {
  return update(
    () => read<Rollout>(path).then((value) => ({ value, tag: String(value.step) })),
    ({ phase, stage }, ifMatch) => {
      if (phase !== shown.phase || stage !== shown.stage) throw invalidInput(t.stageEndedMeanwhile);
      return mutate("POST", `${path}/promote`, { ifMatch });
    },
  );
}

function RolloutActions({ rollout, path }: { rollout: Rollout; path: string }) {
  const { environment, change, phase, paused, ended } = rollout;
  const request = useLive<ChangeDetails>(
    change && phase === "STAGE" ? api`envs/${environment}/changes/${change}` : undefined,
    {},
    ONCE,
  );
  const moves = listMoves(rollout);
  const files = moves.map(({ file }) => file);
  if (ended && rollout.restart?.pendingOnly) return null;
  if (phase === "COMMITTED")
    return (
      <Button
        kind="danger"
        label={moves.length === 1 && moves[0]!.from === 0 ? t.deleteFile : t.rollBack}
        blocked={checkPermission(files, moves.some(({ from }) => from === 0) ? "edit" : "rollback")}
        onClick={() => openDialog(<UndoDialog env={environment} target={{ rollout: rollout.number }} />)}
      />
    );
  if (ended) {
    const edits = moves.filter(({ to }) => to > 0);
    const retry = async () =>
      openDrafts(
        await Promise.all(
          edits.map(async ({ file, from, to }) => ({
            file,
            note: rollout.message,
            base: await readVersion(file, from),
            content: await readVersion(file, to),
          })),
        ),
      );
    return (
      <>
        {rollout.stop?.repeatCommand && <RepeatButton env={environment} target={{ rollout: rollout.number }} />}
        <Button
          kind="primary"
          label={t.editAndRetry}
          disabled={edits.length === 0}
          blocked={checkPermission(files, "edit")}
          onClick={retry}
        />
      </>
    );
  }
  if (phase === "ABORTING" || phase === "ROLLING_BACK") return null;

  const blocked = checkPermission(files, "release");
  const send = (command: string, message?: string) => mutate("POST", `${path}/${command}`, { query: { message } });
  const advance = () =>
    confirmAction({ action: t.advance, effect: t.advanceEffect, run: () => advanceStage(path, rollout) });
  const abort = () =>
    confirmAction({ action: t.abort, asksReason: true, effect: t.abortEffect, run: (reason) => send("abort", reason) });
  return (
    <>
      {(paused || phase === "STAGE" || phase === "QUEUED") && !isProtectedWrite(rollout) && (
        <Button
          label={paused ? t.resume : t.pause}
          blocked={blocked}
          onClick={() => send(paused ? "resume" : "pause")}
        />
      )}
      {phase === "STAGE" && (
        <Button label={t.advance} blocked={blocked ?? checkAdvance(request.value)} onClick={advance} />
      )}
      {isProtectedWrite(rollout) && phase !== "DO_COMMIT" && rollout.author === currentUser.value?.name && (
        <Button label={t.cancelWrite} blocked={blocked} onClick={() => send("cancel")} />
      )}
      <Button kind="danger" label={t.abort} blocked={blocked} onClick={abort} />
    </>
  );
}

function OutcomeNotices({ rollout, instances }: { rollout: Rollout; instances: RolloutInstance[] }) {
  const { phase, notInEffect, restarts } = rollout;
  const status = rolloutStatus(rollout);
  // A rollout that tolerates a failure has no reason of its own.
  const failed = instances.find(({ state }) => state === "REJECTED" || state === "FAILED");
  const reason = status.tone === "done" ? "" : localize(rollout.reason);
  return (
    <>
      {(failed || reason) && (
        <Notice tone={failed ? "failed" : status.tone}>
          <strong>
            {phase === "ABORTED" &&
            !rollout.stopped &&
            !rollout.restart?.pendingOnly &&
            rollout.stop?.cause !== "cancel"
              ? t.abortedSafely
              : status.label}
          </strong>
          <span class="block">
            {reason || t.objection(failed!.id, failed!.state === "REJECTED", localize(failed!.reason))}
          </span>
        </Notice>
      )}
      {restarts?.onlyInstances.map((name) => (
        <Notice key={name} tone="warning">
          {t.onlyInstance(name)}
        </Notice>
      ))}
      {restarts && restarts.started > 0 && (
        <Notice tone="active">
          {restarts.restarting.length > 0
            ? t.restartingNow(restarts.restarting.join(", "))
            : t.restartedInstances(restarts.started)}
        </Notice>
      )}
      {notInEffect && (
        <Notice tone="warning">
          {t.notInEffect(notInEffect.instances)} {localize(notInEffect.example)}
        </Notice>
      )}
    </>
  );
}
