import { api, read } from "./http";
import { useReading, type Live } from "./live";
import { spareNodes } from "./members";
import type { Cluster, Member } from "./types";

/** How the cluster is, and each of its members. */
export interface Health {
  cluster: Cluster;
  members: Member[];
  /** How many more nodes it can lose and go on. */
  spare: number;
}

export function useHealth(seconds?: number): Live<Health> {
  return useReading(
    "health",
    async (signal) => {
      const [cluster, { members }] = await Promise.all([
        read<Cluster>(api`cluster`, { signal }),
        read<{ members: Member[] }>(api`cluster/members`, { signal }),
      ]);
      return { cluster, members, spare: cluster.leader ? spareNodes(members) : 0 };
    },
    seconds,
  );
}
