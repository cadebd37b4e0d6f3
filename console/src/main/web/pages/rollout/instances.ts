import { useRef } from "preact/hooks";
import { read } from "../../api/http";
import { useReading, type Live } from "../../api/live";
import type { RolloutInstance } from "../../api/types";

const INSTANCES_MAX = 10_000;

interface Answer {
  revision: number;
  instances: RolloutInstance[];
  /** Those that cannot vote; only in the first answer. */
  notAsked?: { id: string }[];
}

interface Known {
  revision: number;
  byName: Map<string, RolloutInstance>;
  notAsked: { id: string }[];
}

/** The targeted instances of a rollout. After the first time only those that changed are asked for. */
export function useInstances(
  path: string,
  seconds: number,
): Live<{ instances: RolloutInstance[]; notAsked: { id: string }[] }> {
  const known = useRef<Known>();
  return useReading(
    `${path}/instances`,
    async (signal) => {
      const before = known.current;
      const query = { limit: INSTANCES_MAX, since: before?.revision };
      const { revision, instances, notAsked } = await read<Answer>(`${path}/instances`, { query, signal });
      const byName = before?.byName ?? new Map<string, RolloutInstance>();
      // The API counts the instances that have left among the lost ones.
      for (const each of instances)
        byName.set(`${each.application}/${each.id}`, each.left ? { ...each, state: "LEFT" } : each);
      known.current = { revision, byName, notAsked: notAsked ?? before?.notAsked ?? [] };
      return { instances: [...byName.values()], notAsked: known.current.notAsked };
    },
    seconds,
  );
}
