import type { Notice } from "./generated";

/** The kinds of notice that change the resources of an environment, by the path segment after its name. */
const KINDS: Record<string, string[] | undefined> = {
  apps: ["file", "instances", "decision"],
  changes: ["change", "file"],
  compare: ["file"],
  files: ["file"],
  history: ["file", "rollout"],
  instances: ["instances"],
  rollouts: ["rollout"],
  settings: ["settings"],
  summary: ["file"],
  tune: ["file", "decision"],
};

/** The kinds of notice that change what needs attention. Polling finds new applications and rejections. */
const ATTENTION = ["change", "rollout", "settings", "decision"];

/** Returns whether a notice makes the response to a URL of the API outdated. Polling finds what no notice covers. */
export function affects(notice: Notice, url: string): boolean {
  const [path = "", search] = url.slice(url.indexOf("/api/v1/") + "/api/v1/".length).split("?");
  if (path === "attention") return ATTENTION.includes(notice.what);
  const [root, environment, resource = "", name] = path.split("/").map(decodeURIComponent);
  const query = new URLSearchParams(search);
  if (root !== "envs" || ![environment, query.get("from")].includes(notice.environment)) return false;
  if (!KINDS[resource]?.includes(notice.what)) return false;
  const application = resource === "apps" ? name : (query.get("app") ?? query.get("application"));
  // A comparison of whole environments parses every file that differs.
  return application ? application === notice.application : resource !== "compare";
}
