import { t } from "../../i18n/words";
import { matchesFilter } from "../../ui/fields";

const VERBS: Record<string, string> = {
  application: "put delete erase",
  audit: "settings",
  catalog: "settings",
  change: "create edit submit comment approve reject close reopen schedule missed release rollback",
  cluster: "migrate rebalance",
  environment: "put settings delete erase",
  file: "publish change rollout approve refused rollback delete settings emergency intended repair",
  gray: "publish change promote drop",
  group: "put remove",
  history: "settings",
  key: "put delete txn",
  keys: "compact",
  leader: "transfer",
  lease: "grant revoke",
  member: "add promote remove drain undrain",
  notify: "set remove test allow disallow",
  policy: "override",
  release: "purge remove",
  restore: "accept",
  rollout: "start restart pause resume stage committed aborting aborted rolling-back rolled-back",
  rules: "copy",
  secret: "read",
  session: "open link end",
  signal: "settings",
  snapshot: "download",
  source: "update commit status",
  token: "create update keep revoke remove",
  trust: "put remove",
  tune: "apply approve reject revert pin unpin pause resume switch-off switch-on",
  upgrade: "accept",
  user: "create update revoke delete change-password reset-password",
};

/** The codes of the actions that the server records. */
export const ACTIONS = Object.entries(VERBS)
  .flatMap(([subject, verbs]) => verbs.split(" ").map((verb) => `${subject}.${verb}`))
  .concat("login", "logout");

/** Returns the server's filter for a text, which can be part of a code or of an action's name. The server knows only the codes. */
export function toActionFilter(text: string): string {
  const named = ACTIONS.filter((code) => !code.includes(text) && matchesFilter(text, t.auditAction(code)));
  return [text, ...named].join();
}
