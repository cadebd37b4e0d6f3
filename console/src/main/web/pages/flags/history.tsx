import { useState } from "preact/hooks";
import { readHistory, type Write } from "../../api/history";
import { ONCE, useReading } from "../../api/live";
import type { Coordinate } from "../../api/types";
import { HistoryGaps, WriteTable } from "../../release/write-table";
import { Dialog } from "../../ui/dialog";
import { Shown } from "../../ui/shown";
import { Pager } from "../../ui/table";
import { Ago } from "../../ui/time";
import { t } from "../../i18n/words";

/** Reads the writes of a flag file again after each release. Its last write may still be waiting for the instances. */
export function useFlagWrites({ environment, application, file }: Coordinate, release: number): Write[] {
  const query = { app: application, file, limit: 100 };
  return useReading(release || undefined, (signal) => readHistory(environment, query, signal), 60).value?.writes ?? [];
}

export function LastFlagChange({ name, names, writes }: { name: string; names: string[]; writes: Write[] }) {
  const isIn = (flag: string, key: string) => `${key}.`.startsWith(`flags.${flag}.`);
  const longer = names.filter((other) => other.startsWith(`${name}.`));
  const changes = ({ files }: Write) =>
    files.some(({ keys }) => keys?.some(({ key }) => isIn(name, key) && !longer.some((other) => isIn(other, key))));
  // A write whose keys are not all listed may have changed the flag, so no older one is known to be the last.
  const last = writes.find(
    (write) =>
      ["released", "in-progress"].includes(write.outcome) &&
      (changes(write) || write.files.some(({ keys, moreKeys }) => !keys || moreKeys)),
  );
  if (!last || !changes(last)) return null;
  return (
    <>
      <Ago at={last.time} />
      <small class="block">{last.author}</small>
    </>
  );
}

export function FlagHistoryDialog({ file, name }: { file: Coordinate; name: string }) {
  const [before, setBefore] = useState<number>();
  const query = { app: file.application, file: file.file, key: `flags.${name}`, before, limit: 50 };
  const history = useReading(before ?? 0, (signal) => readHistory(file.environment, query, signal), ONCE);
  return (
    <Dialog title={t.historyOf(name)} kind="large">
      <HistoryGaps of={history.value} />
      <Shown of={history}>{({ writes }) => <WriteTable withoutRollback writes={writes} />}</Shown>
      <Pager current={before} next={history.value?.before} onChange={setBefore} />
    </Dialog>
  );
}
