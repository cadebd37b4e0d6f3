import { useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../api/estate";
import { fileLabel, filePath, readVersion } from "../api/files";
import type { FileRollbackPlan } from "../api/generated";
import { ONCE, useReading } from "../api/live";
import { usePreview } from "../api/preview";
import { checkPermission, type Verb } from "../api/rights";
import type { Coordinate } from "../api/types";
import { ReleaseDiff, WholeRelease } from "../components/difference";
import { at, go } from "../components/here";
import { Card } from "../ui/card";
import { Checkbox, Field } from "../ui/fields";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { Warnings } from "../ui/warnings";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { EmergencyField } from "./emergency";
import { submitChange, toFileEdit, write } from "./submit";
import { GatedDialog } from "./gated-dialog";

/** A step from the current release of a file to an earlier one. Release 0 means that the file does not exist. */
export interface Move {
  file: Coordinate;
  from: number;
  to: number;
}

/** Shows what going back to a release, a restore or a deletion changes in one file, and does it. */
export function RollbackDialog(move: Move) {
  const { file, from, to } = move;
  const env = file.environment;
  const files = [file];
  const deletes = to === 0;
  const [emergency, setEmergency] = useState(false);
  const [immediate, setImmediate] = useState(false);
  const mayRollBack = !deletes && !checkPermission(file, "rollback");
  const plan = usePreview<FileRollbackPlan>(
    mayRollBack ? `${filePath(file)}/rollback` : undefined,
    { cluster: file.cluster, to },
    30,
  );
  const gated = !mayRollBack || emergency || plan.value?.restriction !== undefined;
  const approvals = countApprovals(useEnvironment(env), files);
  const needsApproval = approvals > 0 && gated && !emergency;
  const title = deletes ? t.deleteFile : t.restoreRelease(to);

  const submit = async (message: string): Promise<string> => {
    if (needsApproval) {
      const edit = {
        ...toFileEdit(file, from, deletes ? undefined : await readVersion(file, to)),
        rollback: !deletes || undefined,
        restores: to || undefined,
      };
      return at.change(env, await submitChange(env, [edit], message || title));
    }
    const strategy = immediate ? "immediate" : undefined;
    const query = { cluster: file.cluster, message, strategy, emergency: emergency || undefined };
    if (deletes) await write("DELETE", filePath(file), { query, ifMatch: from });
    else
      await write(
        "POST",
        `${filePath(file)}/rollback`,
        { query: { ...query, to }, ifMatch: from },
        from === 0 ? t.released : t.undone,
      );
    return at.file(file, { tab: "releases" });
  };
  const verbs: Verb[] = needsApproval ? ["edit"] : deletes ? ["edit", "release"] : ["rollback"];
  return (
    <GatedDialog
      env={env}
      exempt={!gated || emergency || needsApproval}
      large
      danger
      title={`${title} · ${env}`}
      action={emergency ? t.emergencyRelease : needsApproval ? t.requestApproval : title}
      blocked={checkPermission(files, ...verbs)}
      onSubmit={(values) => submit(values.text("note")).then(go)}
    >
      {mayRollBack && <Shown of={plan}>{({ warnings }) => <Warnings of={warnings} />}</Shown>}
      <SecretNotice {...move} />
      <MoveCard {...move} />
      <Field name="note" class="first" label={t.releaseNote} required={emergency} maxLength={500} />
      {needsApproval && !deletes && (
        <Notice tone="active">
          {t.rollbackNeedsApproval}
          <small class="block">{localize(plan.value?.restriction)}</small>
        </Notice>
      )}
      {gated && <EmergencyField files={files} checked={emergency} onChange={setEmergency} />}
      {!needsApproval && (
        <details>
          <summary>{t.advanced}</summary>
          <Checkbox checked={immediate} onChange={() => setImmediate(!immediate)}>
            {t.skipVote}
          </Checkbox>
        </details>
      )}
    </GatedDialog>
  );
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

/** The diffs of the files of a rollout. */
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

export function DeletionNotice() {
  return <Notice tone="failed">{t.deletionEffect}</Notice>;
}
