import { useMemo, useState } from "preact/hooks";
import { api, read, withQuery, type Query } from "../../api/http";
import { useReading, type Live } from "../../api/live";
import type { AuditRecord } from "../../api/types";

const PAGE = 100;

interface Found {
  records: AuditRecord[];
  before?: number;
  retainedSince?: string;
}

/** Searches until a page is full or the log ends. Also returns the number of records that a long search has left. */
export function useAuditSearch(filter: Query): [Live<Found>, number | undefined] {
  const identity = withQuery(api`audit`, filter);
  const long = useMemo((): { result?: Found } => ({}), [identity]);
  const [progress, setProgress] = useState<{ identity: string; left: number }>();
  const search = async (signal: AbortSignal) => {
    let found = await read<Found>(api`audit`, { query: { ...filter, limit: PAGE }, signal });
    const first = found;
    while (found.before && found.records.length < PAGE) {
      setProgress({ identity, left: found.before - 1 });
      const query = { ...filter, before: found.before, limit: PAGE - found.records.length };
      const older = await read<Found>(api`audit`, { query, signal });
      found = { ...older, records: [...found.records, ...older.records] };
    }
    // A search that needs several requests is too expensive for polling.
    if (found !== first) long.result = found;
    return found;
  };
  const page = useReading(identity, async (signal) => long.result ?? (await search(signal)), 15);
  return [page, !page.value && !page.problem && progress?.identity === identity ? progress.left : undefined];
}
