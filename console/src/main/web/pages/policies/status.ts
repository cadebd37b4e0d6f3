import { api } from "../../api/http";
import type { Policy } from "../../api/types";
import type { PolicyName } from "../../components/here";
import type { Status, Tone } from "../../ui/status";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";

const TONES: Record<string, Tone> = {
  APPLY: "tuned",
  APPROVED: "tuned",
  KEPT: "done",
  AWAIT_APPROVAL: "warning",
  RECOMMENDED: "active",
  REFUSED: "warning",
  REVERTED: "failed",
  REJECTED: "failed",
};

export function policyPath({ environment, application, policy }: PolicyName): string {
  return api`envs/${environment}/apps/${application}/tune/policies/${policy}`;
}

export function policyStatus({ waiting, problem, tripped, off, pinned, goalLost, mode }: Policy): Status {
  if (waiting && !off && !pinned) return { tone: "warning", label: t.proposes(waiting.from, waiting.to) };
  if (problem || tripped) return { tone: "failed", label: t.stopped };
  if (off || pinned) return { tone: "warning", label: off ? t.paused : t.pinned };
  if (goalLost) return { tone: "failed", label: t.goalMissed };
  return { tone: mode === "auto" || mode === "approve" ? "tuned" : "idle", label: t.modes[mode] };
}

/** Returns the status for the outcome of a decision, or for what became of it later. */
export function decisionStatus(outcome: string): Status {
  return { tone: TONES[outcome] ?? "idle", label: translate({ ...t.refusals, ...t.decisionOutcomes }, outcome) };
}

/** Removes the time, the policy's version and the code from a decision's sentence. The page shows them separately. */
export function trimSentence(sentence: string): string {
  return localize(sentence)
    .replace(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ /, "")
    .replace(/ r\d+-[0-9a-f]{8}\b/, "")
    .replace(/ \[[A-Z_]+\]/, "");
}
