import type { EnvironmentSummary } from "../../api/generated";
import { api, read, type Query } from "../../api/http";
import { useReading, useRetained, type Live } from "../../api/live";
import { currentUser } from "../../api/rights";
import type { Change, InstanceCount, InstancePage } from "../../api/types";

const RESTARTS_MAX = 200;

/** The files and instances of one environment. */
export interface Inventory {
  env: string;
  /** The file of each application that was released last. */
  newest: Map<string, EnvironmentSummary["newest"][number]>;
  canaries: EnvironmentSummary["canaries"];
  counts: InstanceCount[];
  /** The first page of the instances that need a restart. */
  restarts: InstancePage;
  /** The change requests that name the user as a reviewer. */
  reviews: Change[];
}

export function useInventory(environments: string[]): Live<Inventory[]> {
  const load = async (env: string, signal: AbortSignal): Promise<Inventory> => {
    const instances = (query: Query) => read<InstancePage>(api`envs/${env}/instances`, { query, signal });
    const [{ newest, canaries }, { counts }, restarts, { changes: reviews }] = await Promise.all([
      read<EnvironmentSummary>(api`envs/${env}/summary`, { signal }),
      instances({ limit: 1 }),
      instances({ effect: "restart_required", limit: RESTARTS_MAX }),
      read<{ changes: Change[] }>(api`envs/${env}/changes`, {
        query: { state: "REVIEW", reviewer: currentUser.value?.name },
        signal,
      }),
    ]);
    return {
      env,
      newest: new Map(newest.map((file) => [file.application, file])),
      canaries,
      counts,
      restarts,
      reviews,
    };
  };
  return useRetained(
    useReading(
      environments.join() || undefined,
      (signal) => Promise.all(environments.map((env) => load(env, signal))),
      15,
    ),
  );
}
