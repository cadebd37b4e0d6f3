import { t } from "../i18n/words";
import { api, read } from "./http";
import { useReading, type Live } from "./live";
import { isSilent, spareNodes } from "./members";
import type { Cluster, Member } from "./types";

/** How the cluster is, and each of its members. */
export interface Health {
  cluster: Cluster;
  members: Member[];
  fine: boolean;
  words: string;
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
      return healthOf(cluster, members);
    },
    seconds,
  );
}

function healthOf(cluster: Cluster, members: Member[]): Health {
  const silent = members.filter(isSilent);
  const spare = cluster.leader ? spareNodes(members) : 0;
  const wrong =
    (!cluster.leader && t.noLeader) ||
    (cluster.alarms.length > 0 && t.alarms(cluster.alarms.length)) ||
    (silent.length > 0 && t.silentNodes(silent.map((each) => each.id).join(", ")));
  return { cluster, members, fine: !wrong, words: wrong || t.serversHealthy(members.length), spare };
}
