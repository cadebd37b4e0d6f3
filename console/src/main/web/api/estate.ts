import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { CrashInfo, OverviewResponseUnsetSecret } from "./generated";
import { api } from "./http";
import { useLive, type Live } from "./live";
import type { Change, Policy, Rollout } from "./types";

export interface Environment {
  name: string;
  applications: string[];
  /** How many others must approve a change. */
  approvals: number;
  /** The applications that need another number. */
  applicationApprovals?: Record<string, number>;
}

/** Returns how many approvals a change of these files needs. */
export function countApprovals(environment: Environment | undefined, files: { application: string }[]): number {
  return files.reduce((most, { application }) => {
    const rules = environment?.applicationApprovals ?? {};
    return Math.max(most, (Object.hasOwn(rules, application) ? rules[application] : environment?.approvals) ?? 0);
  }, 0);
}

/** A release that instances do not use. */
export interface Rejection {
  environment: string;
  application: string;
  file: string;
  release: number;
  instances: number;
  reason: string;
}

/** Where everything is, and what waits for somebody. */
export interface Estate {
  /** What these lists lack. */
  gaps?: string[];
  cluster: "healthy" | "alarms" | "no-leader";
  environments: Environment[];
  /** Those under way. */
  rollouts: Rollout[];
  changes: (Change & { environment: string })[];
  policies: Policy[];
  rejections: Rejection[];
  crashes: CrashInfo[];
  unsetSecrets: OverviewResponseUnsetSecret[];
  /** The newest rollouts that have ended. */
  latest: Rollout[];
}

const Context = createContext<Live<Estate> | undefined>(undefined);

export const EstateProvider = Context.Provider;

/** What goes on in every environment that the reader may see; read once for the whole page. */
export function useEstate(): Live<Estate> {
  return useContext(Context)!;
}

export function useEnvironments(): Environment[] {
  return useEstate().value?.environments ?? [];
}

/** One of them; undefined until it was read. */
export function useEnvironment(name: string): Environment | undefined {
  return useEnvironments().find((each) => each.name === name);
}

export function useEstateReading(): Live<Estate> {
  return useLive<Estate>(api`attention`);
}
