import { Store } from "../state/store";
import { t } from "../i18n/words";
import type { Coordinate } from "./types";

export const VERBS = [
  "read",
  "read-secret",
  "report",
  "edit",
  "release",
  "approve",
  "rollback",
  "admin",
  "emergency",
  "observe",
  "issue-token",
] as const;

export type Verb = (typeof VERBS)[number];

/** Permissions on the files that match three patterns. */
export interface Grant {
  environment: string;
  application: string;
  file: string;
  verbs: string[];
}

export interface Caller {
  name: string;
  role?: string;
  grants?: Grant[];
}

/** The user who is logged in. Pages render only while there is one. */
export const currentUser = new Store<Caller | undefined>(undefined);

/** Returns a sentence that names the first missing permission, if any. Omitted parts of a scope match any grant. */
export function checkPermission(
  scopes: Partial<Coordinate> | Partial<Coordinate>[],
  ...verbs: Verb[]
): string | undefined {
  const grants = currentUser.value?.grants ?? [];
  const missing = verbs.find((verb) =>
    [scopes].flat().some((scope) => !grants.some((grant) => allows(grant, verb, scope))),
  );
  return missing && t.needsPermission(missing);
}

/** Like {@link checkPermission}, for actions on the whole server cluster. */
export function checkAdministrator(): string | undefined {
  return currentUser.value?.role === "admin" ? undefined : t.needsPermission("admin");
}

function allows(grant: Grant, verb: Verb, scope: Partial<Coordinate>): boolean {
  // An environment's rules affect all of its files, so the grant must cover them all.
  if (verb === "admin" && scope.application === undefined && (grant.application !== "*" || grant.file !== "*"))
    return false;
  return (
    (grant.verbs.includes(verb) ||
      (!["emergency", "observe", "issue-token"].includes(verb) && grant.verbs.includes("admin"))) &&
    matches(grant.environment, scope.environment) &&
    matches(grant.application, scope.application) &&
    (matches(grant.file, scope.file) || matchesByOverlay(grant.file, scope))
  );
}

/** In a pattern such as `east/*`, the first segment can also name an overlay. */
function matchesByOverlay(pattern: string, { cluster, file }: Partial<Coordinate>): boolean {
  return cluster !== undefined && pattern.startsWith(`${cluster}/`) && matches(pattern.slice(cluster.length + 1), file);
}

/** A star in a pattern matches any text. */
function matches(pattern: string, name: string | undefined): boolean {
  const parts = pattern.split("*").map((part) => part.replace(/[.+?^${}()|[\]\\]/g, "\\$&"));
  return name === undefined || new RegExp(`^${parts.join(".*")}$`).test(name);
}
