import { useLayoutEffect, useState } from "preact/hooks";
import { BASE } from "../api/base";
import { toSegment } from "../api/files";
import { withQuery, type Query } from "../api/http";
import type { Coordinate, Hit, Policy } from "../api/types";

/** Where the reader is: the path below the console, decoded, and the query. */
export interface Here {
  path: string[];
  query: URLSearchParams;
}

const ROOT = `${BASE}/console/`;
const followers = new Set<() => void>();

function here(): Here {
  const path = location.pathname.slice(ROOT.length).split("/").filter(Boolean).map(decodeURIComponent);
  return { path, query: new URLSearchParams(location.search) };
}

export function useHere(): Here {
  const [now, setNow] = useState(here);
  useLayoutEffect(() => {
    const moved = () => setNow(here());
    followers.add(moved);
    return () => void followers.delete(moved);
  }, []);
  return now;
}

export function go(to: string, how: "push" | "replace" = "push"): void {
  if (how === "push") history.pushState(null, "", to);
  else history.replaceState(null, "", to);
  followers.forEach((tell) => tell());
  if (how === "push") scrollTo(0, 0);
}

/** Changes parts of the query, so that Back and a pasted link restore the view. */
export function setQuery(changes: Record<string, string | undefined>, how: "push" | "replace" = "replace"): void {
  const { query } = here();
  for (const [name, value] of Object.entries(changes))
    if (value) query.set(name, value);
    else query.delete(name);
  go(withQuery(location.pathname, Object.fromEntries(query)), how);
}

/** Follows links inside the console without loading the page anew. */
export function followLinks(): void {
  addEventListener("popstate", () => followers.forEach((tell) => tell()));
  document.addEventListener("click", (event) => {
    const link = (event.target as Element).closest?.("a");
    if (!link || event.defaultPrevented || event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey)
      return;
    if (link.origin !== location.origin || !link.pathname.startsWith(ROOT) || link.target || link.download || link.hash)
      return;
    event.preventDefault();
    go(link.pathname + link.search);
  });
}

function path(parts: TemplateStringsArray, ...values: (string | number)[]): string {
  return ROOT + String.raw({ raw: parts }, ...values.map((each) => encodeURIComponent(String(each))));
}

export type PolicyName = Pick<Policy, "environment" | "application" | "policy">;

function policy(of: PolicyName): string {
  return path`envs/${of.environment}/apps/${of.application}/policies/${of.policy}`;
}

/** The address of each page. */
export const at = {
  home: ROOT,
  environment: (env: string) => path`envs/${env}`,
  application: (env: string, app: string) => path`envs/${env}/apps/${app}`,
  file: (file: Coordinate, query: Query = {}) =>
    withQuery(path`envs/${file.environment}/apps/${file.application}/files/${toSegment(file.file)}`, {
      cluster: file.cluster === "default" ? undefined : file.cluster,
      ...query,
    }),
  hit: (hit: Coordinate & Partial<Hit>): string =>
    at.file(hit, !hit.key && hit.line ? { view: "text", line: hit.line } : { key: hit.key }),
  story: (env: string, app: string) => path`envs/${env}/apps/${app}/timeline`,
  timeline: ({ environment, application, cluster, file }: Coordinate, key: string) =>
    withQuery(path`envs/${environment}/apps/${application}/timeline`, {
      file,
      key,
      cluster: cluster === "default" ? undefined : cluster,
    }),
  rollout: (env: string, number: number) => path`envs/${env}/rollouts/${number}`,
  change: (env: string, id: string) => path`envs/${env}/changes/${id}`,
  policies: (env: string) => path`envs/${env}/policies`,
  policy,
  decision: (of: PolicyName, number: number) => `${policy(of)}/decisions/${number}`,
  compare: (env: string, query: Query = {}) => withQuery(path`envs/${env}/compare`, query),
  search: (q: string) => withQuery(path`search`, { q }),
  cluster: path`cluster`,
  access: path`admin`,
  accessReview: ({ environment, application, cluster, file }: Coordinate) =>
    withQuery(path`admin`, { tab: "review", file: `${environment}/${application}/${file}`, cluster }),
  audit: path`audit`,
  start: path`start`,
  section: (
    env: string,
    name: "flags" | "changes" | "rollouts" | "timeline" | "instances" | "notifications" | "settings",
    query: Query = {},
  ) => withQuery(path`envs/${env}/${name}`, query),
};
