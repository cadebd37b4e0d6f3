import type { HistoryPage, HistoryPageWrite } from "./generated";
import { api, read, type Query } from "./http";

export type Write = HistoryPageWrite & { environment: string };
export type History = Omit<HistoryPage, "writes"> & { writes: Write[] };

/** Reads about `limit` writes of an environment, newest first. The server can end a page early. */
export async function readHistory(
  environment: string,
  query: Query & { limit: number },
  signal: AbortSignal,
): Promise<History> {
  const writes: Write[] = [];
  let before = query.before;
  for (;;) {
    const page = await read<HistoryPage>(api`envs/${environment}/history`, { query: { ...query, before }, signal });
    writes.push(...page.writes.map((write) => ({ ...write, environment })));
    before = page.before;
    if (!before || writes.length >= query.limit) return { ...page, writes };
  }
}

export function compareNewestFirst(one: { time: string }, other: { time: string }): number {
  return Date.parse(other.time) - Date.parse(one.time);
}
