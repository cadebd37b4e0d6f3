import { useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../api/estate";
import { NO_FILE, fileLabel, filePath, readVersion } from "../api/files";
import { api, toProblem } from "../api/http";
import { ONCE, mutate, useLive, useReading } from "../api/live";
import { checkPermission, currentUser, type Verb } from "../api/rights";
import type { Change, Coordinate, Level, Releases, Rollout } from "../api/types";
import { ContentDiff, ReleaseDiff } from "../components/difference";
import { FreezeNotice } from "../components/environment";
import { at, go } from "../components/here";
import { Card } from "../ui/card";
import { FormDialog } from "../ui/dialog";
import { Checkbox, Field } from "../ui/fields";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";
import { EmergencyField } from "./emergency";
import { closeOnFailure, releaseInEmergency, submitChange, toFileEdit, write } from "./submit";

/** A step from the current release of a file to an earlier one. Release 0 means that the file does not exist. */
export interface Move {
  file: Coordinate;
  from: number;
  to: number;
}

interface Props {
  moves: Move[];
  /** The completed rollout that the moves reverse. */
  rollout?: number;
  /** The released change request that the moves reverse. */
  change?: string;
}

/** How the server starts its refusal of a rollback to which approvals and freezes apply. */
const GATED = /This rollback undoes /;

/** Shows what a rollback, restore or deletion changes, and applies it to all files at once. */
export function RollbackDialog({ moves, rollout, change }: Props) {
  const first = moves[0]!;
  const env = first.file.environment;
  const files = moves.map((move) => move.file);
  const deletes = !change && moves.some((move) => move.to === 0);
  const single = rollout === undefined && !change;
  const [emergency, setEmergency] = useState(false);
  const [immediate, setImmediate] = useState(false);
  const [refused, setRefused] = useState(false);
  const level = useLive<Level>(api`cluster/level`, {}, ONCE).value?.level ?? 0;
  const { goesFurther, overrules } = useHistory(first, level);
  // Only undoing the last release passes approvals and freezes. The server has the last word.
  const gated = deletes || overrules || (single && goesFurther) || refused;
  const approvals = countApprovals(useEnvironment(env), files);
  const needsApproval = approvals > 0 && gated && !emergency;
  const title =
    moves.length > 1 || change
      ? t.rollBack
      : deletes
        ? t.deleteFile
        : first.from === 0
          ? t.restoreRelease(first.to)
          : t.rollBackTo(first.to);

  const submit = async (message: string): Promise<string> => {
    // Only a change request can release several files as an emergency.
    if (needsApproval || (emergency && !single)) {
      const edits = moves.map(async ({ file, from, to }) => ({
        ...toFileEdit(file, from, to > 0 ? await readVersion(file, to) : undefined),
        rollback: (level >= 4 && (to > 0 || !single)) || undefined,
      }));
      const id = await submitChange(env, await Promise.all(edits), message || title);
      return emergency ? closeOnFailure(env, id, releaseInEmergency(env, id, message)) : at.change(env, id);
    }
    const strategy = immediate ? "immediate" : undefined;
    if (change) {
      const path = api`envs/${env}/changes/${change}/rollback`;
      return at.change(env, (await mutate<Change>("POST", path, { query: { message } })).id);
    }
    if (rollout) {
      const path = api`envs/${env}/rollouts/${rollout}/rollback`;
      return at.rollout(env, (await mutate<Rollout>("POST", path, { query: { message, strategy } })).number);
    }
    const { file, from, to } = first;
    const query = { cluster: file.cluster, message, strategy, emergency: emergency || undefined };
    if (deletes) await write("DELETE", filePath(file), { query, ifMatch: from });
    else await write("POST", `${filePath(file)}/rollback`, { query: { ...query, to }, ifMatch: from });
    return at.file(file, { tab: "releases" });
  };
  const offerOtherRoutes = (failure: unknown) => {
    if (GATED.test(toProblem(failure).message)) setRefused(true);
    throw failure;
  };
  const verbs: Verb[] = needsApproval
    ? ["edit"]
    : deletes || (emergency && !single)
      ? ["edit", "release"]
      : ["rollback"];
  return (
    <FormDialog
      large
      danger
      title={`${title} · ${env}`}
      action={emergency ? t.emergencyRelease : needsApproval ? t.requestApproval : title}
      blocked={checkPermission(files, ...verbs)}
      onSubmit={(values) => submit(values.text("note")).then(go, offerOtherRoutes)}
    >
      {moves.slice(0, 10).map((move) => (
        <SecretNotice {...move} />
      ))}
      <MoveCards moves={moves} />
      <Field name="note" class="first" label={t.releaseNote} required={emergency} maxLength={500} />
      {needsApproval && !deletes && !refused && (
        <Notice tone="active">{single && goesFurther ? t.oldRollbackHelp : t.overruleHelp}</Notice>
      )}
      {gated && <FreezeNotice env={env} />}
      {gated && (
        <EmergencyField files={files} needsApproval={approvals > 0} checked={emergency} onChange={setEmergency} />
      )}
      {!needsApproval && !change && (single || !emergency) && (
        <details>
          <summary>{t.advanced}</summary>
          <Checkbox checked={immediate} onChange={() => setImmediate(!immediate)}>
            {t.skipVote}
          </Checkbox>
        </details>
      )}
    </FormDialog>
  );
}

/** Finds out whether a move undoes more than the last release, or somebody else's rollback or emergency release. */
function useHistory({ file, from, to }: Move, level: number): { goesFurther: boolean; overrules: boolean } {
  const releases =
    useLive<Releases>(`${filePath(file)}/releases`, { cluster: file.cluster, limit: 50 }, ONCE).value?.releases ?? [];
  const [last, target] = [from, to].map((number) => releases.find(({ release }) => release === number));
  const previous = releases.find(({ release, outcome = "released" }) => release !== from && outcome === "released");
  const decider = last?.emergency || last?.kind === "ROLLBACK" ? last.author : undefined;
  return {
    // An earlier release with the same content counts as the previous one.
    goesFurther: previous !== undefined && previous.sha256 !== target?.sha256,
    overrules: level >= 3 && decider !== undefined && decider.toLowerCase() !== currentUser.value?.name.toLowerCase(),
  };
}

/** Returns whether two texts have other encrypted values. */
export function changesSecret(before: string, after: string): boolean {
  const list = (text: string) => (text.match(/\{sealed:[^}]*\}/g) ?? []).sort().join();
  return list(before) !== list(after);
}

/** Warns if a rollback changes a secret, which its diff shows only as a mask. */
function SecretNotice({ file, from, to }: Move) {
  const changed = useReading(
    `${at.file(file)} ${from} ${to}`,
    async (signal) =>
      from > 0 &&
      to > 0 &&
      changesSecret((await readVersion(file, from, signal)).text, (await readVersion(file, to, signal)).text),
    ONCE,
  ).value;
  return changed ? <Notice tone="warning">{t.rollbackChangesSecret(fileLabel(file))}</Notice> : null;
}

/** The diffs of the files of a rollout or rollback. */
export function MoveCards({ moves }: { moves: Move[] }) {
  const [shown, more] = usePortion(moves, 10);
  return (
    <>
      {shown.map((move) => (
        <MoveCard key={at.file(move.file)} {...move} />
      ))}
      {more}
    </>
  );
}

function MoveCard({ file, from, to }: Move) {
  return (
    <Card
      title={
        <a class="quiet" href={at.file(file)}>
          {fileLabel(file)}
        </a>
      }
      extra={to > 0 && <small>{from > 0 ? `r${from} → r${to}` : `r${to}`}</small>}
    >
      {to === 0 ? (
        <DeletionNotice />
      ) : from === 0 ? (
        <WholeRelease file={file} release={to} />
      ) : (
        <ReleaseDiff file={file} from={from} to={to} />
      )}
    </Card>
  );
}

export function WholeRelease({ file, release }: { file: Coordinate; release: number }) {
  const version = useReading(release, (signal) => readVersion(file, release, signal), ONCE);
  return <Shown of={version}>{(content) => <ContentDiff before={NO_FILE} after={content} />}</Shown>;
}

export function DeletionNotice() {
  return <Notice tone="failed">{t.deletionEffect}</Notice>;
}
