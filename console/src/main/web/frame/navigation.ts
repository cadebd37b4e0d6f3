import type { Estate } from "../api/estate";
import { checkAdministrator } from "../api/rights";
import { at, type Here } from "../components/here";
import type { IconName } from "../ui/icon";
import { t } from "../i18n/words";

export interface NavigationLink {
  icon: IconName;
  name: string;
  to: string;
  /** Whether the page is the same for all environments. */
  global?: boolean;
  /** The items that need attention, in all environments. */
  pending?: { environment: string }[];
}

/** Returns the groups of links that the sidebar shows and the search finds. */
export function listNavigation(env: string, estate: Estate | undefined): { name?: string; links: NavigationLink[] }[] {
  return [
    {
      links: [
        { icon: "overview", name: t.overview, to: at.home, global: true },
        { icon: "applications", name: t.applications, to: at.environment(env) },
        { icon: "flags", name: t.featureFlags, to: at.section(env, "flags") },
        { icon: "compare", name: t.promotion, to: at.compare(env) },
      ],
    },
    {
      name: t.delivery,
      links: [
        { icon: "history", name: t.timeline, to: at.section(env, "timeline") },
        { icon: "changes", name: t.changes, to: at.section(env, "changes"), pending: estate?.changes },
        { icon: "rollouts", name: t.rollouts, to: at.section(env, "rollouts"), pending: estate?.rollouts },
        { icon: "tuned", name: t.tuning, to: at.policies(env), pending: estate?.policies },
        { icon: "instances", name: t.instances, to: at.section(env, "instances") },
      ],
    },
    {
      name: t.admin,
      links: [
        ...(checkAdministrator() ? [] : [{ icon: "audit" as const, name: t.audit, to: at.audit, global: true }]),
        { icon: "access", name: t.access, to: at.access, global: true },
        { icon: "notifications", name: t.notifications, to: at.section(env, "notifications") },
        { icon: "servers", name: t.servers, to: at.cluster, global: true },
        { icon: "settings", name: t.settings, to: at.section(env, "settings") },
      ],
    },
  ];
}

/** Returns the address of the navigation link that a page belongs to, in the given environment. */
export function findSection({ path }: Here, env: string): string {
  const [root = "", , section, , subsection] = path;
  if (root !== "envs") return at.home + root;
  if (section === "apps" && subsection === "policies") return at.policies(env);
  return !section || section === "apps" ? at.environment(env) : `${at.environment(env)}/${section}`;
}
