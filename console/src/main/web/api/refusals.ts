// Why the server would refuse an action in the present state. A button that is `blocked` shows the reason.
import { t } from "../i18n/words";
import { currentUser } from "./rights";
import type { Change, ChangeDetails, Decision, Policy } from "./types";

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

/** Checks the approval of the value that a policy proposes. */
export function checkProposal({ waiting }: Pick<Policy, "waiting">): string | undefined {
  return waiting?.approvers.some(isCurrentUser) ? t.alreadyApproved : undefined;
}

/** A decision can be reverted only while its key has the value that it set, or its rollout is in progress. */
export function checkRevert(
  { decision, key, to }: Pick<Decision, "decision" | "key" | "to">,
  policy?: Pick<Policy, "key" | "value" | "rollout">,
): string | undefined {
  if (!policy?.value || policy.key !== key || policy.rollout?.decision === decision) return undefined;
  return policy.value === to ? undefined : t.valueChangedSince(policy.value);
}
