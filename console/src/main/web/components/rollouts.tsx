import { useEstate } from "../api/estate";
import { describeFiles, fileLabel } from "../api/files";
import type { Coordinate, Phase, Rollout } from "../api/types";
import { Pill, type Status, type Tone } from "../ui/status";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { t } from "../i18n/words";
import { at } from "./here";
import { currentUser } from "../api/rights";
import { namePhase } from "../ui/stages";

const PHASE_TONES: Partial<Record<Phase, Tone>> = {
  COMMITTED: "done",
  ABORTED: "failed",
  ROLLED_BACK: "failed",
  ABORTING: "warning",
  ROLLING_BACK: "warning",
  QUEUED: "idle",
};

export function rolloutStatus(rollout: Rollout): Status {
  const { paused, ended, phase, restart, stop } = rollout;
  if (ended && stop?.cause === "cancel") return { tone: "idle", label: t.cancelled };
  if (paused && !ended) return { tone: "warning", label: t.paused };
  const tone = PHASE_TONES[phase] ?? "active";
  // A restart alone releases nothing.
  if (ended && restart?.pendingOnly) return { tone, label: t.writeOutcomes[tone === "done" ? "completed" : "failed"] };
  return { tone, label: namePhase(rollout) };
}

export function changesFile(rollout: Rollout, file: Coordinate): boolean {
  return (
    rollout.environment === file.environment && rollout.files.some((other) => fileLabel(other) === fileLabel(file))
  );
}

/** Returns the rollout in progress that has locked one of the files. */
export function useRolloutOf(files: Coordinate[]): Rollout | undefined {
  return useEstate().value?.rollouts.findLast((rollout) => files.some((file) => changesFile(rollout, file)));
}

/** Says who is changing a file. */
export function describeHolder({ number, author }: Rollout): string {
  return author === currentUser.value?.name ? t.ownWriteInProgress(number) : t.lockedBy(number);
}

export function RolloutTable({ rollouts }: { rollouts: Rollout[] }) {
  return (
    <Table
      dense
      rows={rollouts}
      empty={t.noRollouts}
      columns={[
        {
          title: t.rolloutColumn,
          kind: "narrow",
          cell: ({ environment, number }) => (
            <a href={at.rollout(environment, number)}>
              {environment} · {t.rollout(number)}
            </a>
          ),
        },
        { title: t.status, kind: "narrow", cell: (rollout) => <Pill {...rolloutStatus(rollout)} /> },
        { title: t.files, kind: "text", cell: ({ files }) => describeFiles(files) },
        { title: t.releaseNote, kind: "text", cell: ({ message }) => message },
        {
          title: t.started,
          kind: "soft",
          cell: ({ author, created }) => (
            <>
              {author}, <Ago at={created} />
            </>
          ),
        },
      ]}
    />
  );
}
