import { read, withQuery, type Query } from "./http";
import { useReading, type Live } from "./live";

export type WithWarnings<T> = T & { warnings: string[] };

/** Like `useLive`, for a plan or a comparison whose response can have warnings. */
export function usePreview<T>(path: string | undefined, query: Query, seconds: number): Live<WithWarnings<T>> {
  return useReading(
    path && withQuery(path, query),
    async (signal) => {
      const warnings: string[] = [];
      return { ...(await read<T>(path!, { query, signal, onPreview: (found) => warnings.push(...found) })), warnings };
    },
    seconds,
  );
}
