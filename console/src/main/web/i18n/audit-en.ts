const ACTIONS: Record<string, string> = {
  "change.comment": "Comment on change request",
  "file.emergency": "Emergency release",
  "file.intended": "Intended effect",
  "file.publish": "Release file",
  "file.refused": "Release refused",
  "file.rollback": "Undo release",
  "file.repair": "Release during an incident",
  "gray.promote": "Release canary rule to all",
  "gray.publish": "Set canary rule",
  "key.txn": "Run transaction",
  "leader.transfer": "Transfer leadership",
  login: "Sign in",
  logout: "Sign out",
  "notify.allow": "Permit destination",
  "notify.disallow": "Remove destination",
  "rollout.promote": "Advance rollout",
  "session.end": "Sign out",
  "session.link": "Create sign-in link",
  "session.open": "Sign in",
  "tune.apply": "Auto-tune value",
  "tune.pin": "Pin value",
  "tune.unpin": "Unpin value",
  "user.change-password": "Change password",
  "user.reset-password": "Reset password",
};
const SUBJECTS: Record<string, string> = {
  change: "change request",
  gray: "canary rule",
  notify: "channel",
  signal: "metric",
  snapshot: "backup",
  tune: "auto-tuning",
};
const VERBS: Record<string, string> = {
  drop: "delete",
  put: "save",
  reopen: "withdraw",
  rollback: "undo",
  revert: "undo",
  abort: "stop",
  set: "save",
};

/** Returns an audit action such as `token.create` in words. */
export function describeAuditAction(action: string): string {
  const [subject = "", ...rest] = action.split(".");
  const [noun, verb] = [SUBJECTS[subject] ?? subject, rest.join(" ").replaceAll("-", " ")];
  const words = ACTIONS[action] ?? (verb === "settings" ? `edit ${noun} settings` : `${VERBS[verb] ?? verb} ${noun}`);
  return words.charAt(0).toUpperCase() + words.slice(1);
}
