import { fileLabel, locate } from "../api/files";
import type { HistoryPageFile } from "../api/generated";
import type { History, Write } from "../api/history";
import { checkPermission } from "../api/rights";
import { at } from "../components/here";
import { ValueChange } from "../components/values";
import { Button } from "../ui/button";
import { openDialog } from "../ui/dialog";
import { usePortion } from "../ui/portion";
import { Notice, Pill, type Tone } from "../ui/status";
import { Table } from "../ui/table";
import { Time, clock, fully } from "../ui/time";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import { BakeResults } from "./bake-results";
import { RollbackToTimeDialog } from "./rollback-to-time";
import { UndoDialog } from "./undo-dialog";
import { RepeatButton } from "./repeat";

/** Further changed keys are only counted. */
const KEYS_MAX = 5;

const UNDOABLE = ["release", "rollback", "delete", "canary-set", "canary-change", "canary-drop", "canary-release"];

const TONES: Record<string, Tone> = {
  released: "done",
  completed: "done",
  "in-progress": "active",
  refused: "failed",
  failed: "failed",
  "rolled-back": "reverted",
};

interface Props {
  writes: Write[];
  /** The application that a rollback covers; the whole environment if absent. */
  app?: string;
  /** Whether the writes are of several environments. */
  mixed?: boolean;
  withoutRollback?: boolean;
}

/** Writes with their times, authors, changed keys and outcomes. */
export function WriteTable({ writes, app, mixed, withoutRollback }: Props) {
  return (
    <div class="writes">
      <Table
        dense
        rows={writes}
        rowKey={({ revision, time }) => revision || time}
        empty={t.nothingThen}
        columns={[
          {
            title: t.time,
            kind: "narrow soft",
            cell: ({ time, revision }) => (
              <>
                <Time at={time} />
                {revision > 0 && <small class="block">{t.writeNumber(revision)}</small>}
              </>
            ),
          },
          {
            title: t.status,
            kind: "narrow",
            cell: ({ outcome, undone, stopped }) =>
              undone ? (
                <Pill tone="reverted" label={t.undone} />
              ) : (
                <WriteOutcomePill outcome={outcome} stopped={stopped} />
              ),
          },
          { title: t.details, kind: "text", cell: (write) => <WriteDetails write={write} mixed={mixed} /> },
          {
            title: t.author,
            kind: "soft",
            cell: ({ author, approvers, releasedBy }) => (
              <>
                {author}
                {approvers && <small class="block">{t.approvedBy(approvers.join(", "))}</small>}
                {releasedBy && <small class="block">{t.releasedBy(releasedBy)}</small>}
              </>
            ),
          },
          { kind: "actions", cell: (write) => !withoutRollback && <WriteActions write={write} app={app} /> },
        ]}
      />
    </div>
  );
}

function WriteActions({ write, app }: { write: Write; app?: string }) {
  const { environment, revision, outcome, undone, files, time, since = time } = write;
  const undoable =
    revision > 0 &&
    !undone &&
    (outcome === "released" || outcome === "in-progress") &&
    files.some(({ action }) => UNDOABLE.includes(action));
  return (
    <div class="write-actions">
      {undoable && (
        <Button
          label={t.undoOnlyThis}
          blocked={checkPermission(
            files.map((file) => locate(environment, file)),
            "rollback",
          )}
          onClick={() => openDialog(<UndoDialog env={environment} target={{ write: revision }} />)}
        />
      )}
      {(write.stop?.repeatCommand || undone?.by === "attune:bake-time") && (
        <RepeatButton env={environment} target={{ write: revision }} />
      )}
      <Button
        label={t.rollBackToBefore}
        blocked={checkPermission({ environment, application: app }, "rollback")}
        onClick={() => openDialog(<RollbackToTimeDialog env={environment} app={app} time={since} />)}
      />
    </div>
  );
}

export function WriteOutcomePill({ outcome, stopped }: { outcome: string; stopped?: boolean }) {
  if (stopped) return <Pill tone="failed" label={t.writeStopped} />;
  return <Pill tone={TONES[outcome] ?? "idle"} label={translate(t.writeOutcomes, outcome)} />;
}

/** Says which writes a history cannot show. */
export function HistoryGaps({ of }: { of: History | undefined }) {
  return (
    <>
      {of?.retainedSince && <Notice tone="warning">{t.historyRetainedSince(fully(new Date(of.retainedSince)))}</Notice>}
      {of?.unreadable && <Notice tone="warning">{t.unreadableImports(of.unreadable.join(", "))}</Notice>}
    </>
  );
}

function Importers({ names, incomplete }: { names: string[]; incomplete?: boolean }) {
  const [shown, more] = usePortion(names, 50);
  return (
    <span>
      {t.importedBy(shown.join(", "))}
      {incomplete && t.moreImporters}
      {more}
    </span>
  );
}

function WriteDetails({ write, mixed }: { write: Write; mixed?: boolean }) {
  const { environment, message, files, moreFiles, rollout, change, steps, since, importers, delivery, reason } = write;
  const byServer = files[0]?.action === "tuning" || write.author === "attune:bake-time";
  return (
    <>
      {write.emergency && <Pill tone="warning" label={t.emergencyRelease} />}{" "}
      {write.intended && <Pill tone="warning" label={t.intended} />}{" "}
      {byServer ? localize(message) : message.split("\n", 1)[0]}
      {files.map((file) => (
        <FileEdit environment={environment} edit={file} mixed={mixed} />
      ))}
      {moreFiles && <small class="block">{t.andMore(moreFiles)}</small>}
      {message
        .split("\n")
        .filter((line) => line.startsWith("Overwrites the manual edit of "))
        .map((line) => (
          <small class="block">{localize(line)}</small>
        ))}
      {reason && <small class="block">{localize(reason)}</small>}
      {write.bake && <BakeResults results={write.bake} owner={files[0]?.application} />}
      {write.undone && (
        <small class="block">
          {t.undoneBy(write.undone.by)}, <Time at={write.undone.time} />
        </small>
      )}
      <small class="origin">
        {steps && since && <span>{t.repeated(steps, clock(new Date(since)))}</span>}
        {importers && <Importers names={importers} incomplete={write.moreImporters} />}
        {delivery && <span>{localize(delivery)}</span>}
        {change && <a href={at.change(environment, change)}>{t.change}</a>}
        {rollout && (
          <a href={at.rollout(environment, rollout)}>
            {mixed && `${environment} · `}
            {t.rollout(rollout)}
          </a>
        )}
      </small>
    </>
  );
}

function FileEdit({ environment, edit, mixed }: { environment: string; edit: HistoryPageFile; mixed?: boolean }) {
  const { action, release, rule, keys, moreKeys = 0 } = edit;
  const file = locate(environment, edit);
  const prefix = mixed ? `${environment} / ` : "";
  const more = (keys?.length ?? 0) + moreKeys - KEYS_MAX;
  return (
    <div>
      {action === "restart" ? (
        <a href={at.application(environment, file.application)}>{prefix + file.application}</a>
      ) : (
        <a href={at.file(file, { tab: "releases", to: release })}>
          {prefix + fileLabel(file)} {release && `r${release}`}
        </a>
      )}{" "}
      {action !== "release" && (
        <Pill tone={action === "tuning" ? "tuned" : "idle"} label={translate(t.writeActions, action)} />
      )}{" "}
      {rule}
      {keys?.slice(0, KEYS_MAX).map(({ key, profile, before, after }) => (
        <div>
          <code>{key}</code> {profile && <span class="count">{profile}</span>}{" "}
          <ValueChange before={before} after={after} />
        </div>
      ))}
      {more > 0 && <small class="block">{t.andMore(more)}</small>}
      {!keys && <small class="block">{t.keysNotKnown}</small>}
    </div>
  );
}
