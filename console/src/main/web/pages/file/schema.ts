import { useMemo } from "preact/hooks";
import { toSegment } from "../../api/files";
import { api } from "../../api/http";
import { ONCE, useLive } from "../../api/live";
import type { Coordinate, FileView } from "../../api/types";
import { keysOf, type KnownKey, type Schema } from "../../text/schema";

/** The keys that the schema of a file knows; none when it has no schema. */
export function useSchema({ environment, application, cluster, file }: Coordinate): KnownKey[] {
  const files = api`envs/${environment}/apps/${application}/files`;
  const settings = useLive<{ schema: string }>(`${files}/${encodeURIComponent(toSegment(file))}/settings`, {}, ONCE);
  const name = settings.value?.schema;
  const schema = useLive<FileView>(
    name ? `${files}/${encodeURIComponent(toSegment(name))}` : undefined,
    { cluster },
    ONCE,
  );
  const text = schema.value?.text;
  return useMemo(() => {
    try {
      return text ? keysOf(JSON.parse(text) as Schema) : [];
    } catch {
      // The server says what is wrong with it when it is released.
      return [];
    }
  }, [text]);
}
