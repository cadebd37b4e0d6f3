import { Pill } from "../../ui/status";
import { clock } from "../../ui/time";
import { t, translate } from "../../i18n/words";
import { KindPill } from "../file/history";
import { decisionStatus } from "../policies/status";

interface Repetition {
  repeats?: number;
  since?: string;
}

/** Folds each run of entries with the same identity into its first entry. The entries are newest first. */
export function foldRepeats<Entry extends { time: string } & Repetition>(
  entries: Entry[],
  identify: (entry: Entry) => string | undefined,
): (Entry & Repetition)[] {
  const folded: Entry[] = [];
  for (const entry of entries) {
    const last = folded.at(-1);
    if (last && identify(entry) !== undefined && identify(entry) === identify(last))
      Object.assign(last, { repeats: (last.repeats ?? 1) + (entry.repeats ?? 1), since: entry.since ?? entry.time });
    else folded.push({ ...entry });
  }
  return folded;
}

export function Repeats({ repeats = 1, since }: Repetition) {
  return repeats > 1 && since ? <small class="block">{t.repeated(repeats, clock(new Date(since)))}</small> : null;
}

/** Names a timeline entry that is not an ordinary release. */
export function EventPill({ what }: { what: string }) {
  if (what === "DELETED") return <Pill tone="warning" label={t.fileDeletion} />;
  if (what === "GAP") return <Pill tone="warning" label={t.historyGap} />;
  if (["", "NORMAL", "ROLLBACK", "TUNING"].includes(what)) return <KindPill kind={what} />;
  return <Pill {...(what in t.phases ? { tone: "idle", label: translate(t.phases, what) } : decisionStatus(what))} />;
}
