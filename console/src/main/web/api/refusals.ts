// Why the server would refuse an action in the present state. A button that is `blocked` shows the reason.
import { t } from "../i18n/words";
import { currentUser } from "./rights";
import type { Change, ChangeDetails, Decision, Policy } from "./types";
import { localize } from "../i18n/server";

const isCurrentUser = (name: string) => name === currentUser.value?.name;

/** The stages of a rollout are part of what the approvers of its change request agreed to. */
export function checkAdvance(
  change?: Pick<ChangeDetails, "author" | "approvers" | "callerIsCoauthor">,
): string | undefined {
  if (!change?.approvers.length) return undefined;
  return isCurrentUser(change.author) || change.callerIsCoauthor ? t.ownStages : undefined;
}

/** The environment may require more approvals than when the request was approved. */
export function checkApprovals({ approvers }: Pick<Change, "approvers">, needed: number): string | undefined {
  return approvers.length < needed ? t.approvalsRaised : undefined;
}

/** Says who has paused or pinned a policy. */
export function describeHold({ off, pinned }: Partial<Pick<Policy, "off" | "pinned">>): string | undefined {
  if (!off) return pinned ? `${t.pinned} ${localize(pinned)}` : undefined;
  const [, scope, author] = /^(\S+), (by .*)$/s.exec(off) ?? [];
  if (!scope) return localize(off);
  return `${scope === "policy" ? t.paused : t.pausedIn(scope === "cluster" ? undefined : scope)} ${localize(author)}`;
}

/** Resuming a policy ends its own pause, and no kill switch. */
export function checkResume({ off, tripped }: Pick<Policy, "off" | "tripped">): string | undefined {
  return tripped || off.startsWith("policy, ") ? undefined : describeHold({ off });
}

/** Checks the approval of the value that a policy proposes. */
export function checkProposal(policy: Partial<Pick<Policy, "waiting" | "off" | "pinned">>): string | undefined {
  return policy.waiting?.approvers.some(isCurrentUser) ? t.alreadyApproved : describeHold(policy);
}

/** A decision can be undone only while its key has the value that it set, or its rollout is in progress. */
export function checkRevert(
  { decision, key, to }: Pick<Decision, "decision" | "key" | "to">,
  policy?: Pick<Policy, "key" | "value" | "rollout">,
): string | undefined {
  if (!policy?.value || policy.key !== key || policy.rollout?.decision === decision) return undefined;
  return policy.value === to ? undefined : t.valueChangedSince(policy.value);
}
