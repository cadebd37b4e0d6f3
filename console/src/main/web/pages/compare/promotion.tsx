import { useState } from "preact/hooks";
import { fileLabel, locate, readVersion } from "../../api/files";
import type { ComparedKey, PromoteRequest, PromoteResponse } from "../../api/generated";
import { api, call, invalidInput } from "../../api/http";
import { mutate } from "../../api/live";
import type { Draft } from "../../components/drafts";
import { at } from "../../components/here";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { isDefault, requireDueTime, toRolloutRequest, type Plan } from "../../release/plan";
import { ReleaseDialog } from "../../release/release-dialog";
import { closeOnFailure, releaseInEmergency, type Route } from "../../release/submit";
import { fromContentBody } from "../../text/content";
import { Dialog, openDialog } from "../../ui/dialog";
import { Checkbox } from "../../ui/fields";
import { splitList } from "../../ui/form";
import { Notice } from "../../ui/status";
import { showToast } from "../../ui/toast";
import { Warnings } from "../../ui/warnings";
import { explainStay } from "./reasons";

type Selection = Pick<PromoteRequest, "from" | "application" | "cluster" | "file" | "keys">;

/** The warnings that stop a promotion unless the user overrides them. */
const PROTECTIONS = ["emergency-undone", "stopped-value"];

/** Has the server plan a promotion, and opens its review. */
export async function reviewPromotion(env: string, selection: Selection, warning?: string): Promise<void> {
  const warnings: string[] = [];
  const planned = await call<PromoteResponse>("POST", api`envs/${env}/promote`, {
    // With the override, the plan has a warning for each protected value instead of failing at the first.
    body: { ...selection, mode: "dry-run", undoEmergency: ["*"] },
    onPreview: (found) => warnings.push(...found),
  });
  const drafts = await Promise.all(
    planned.files
      .filter(({ changed }) => changed)
      .map(async (each): Promise<Draft> => {
        const file = locate(env, each);
        return { file, base: await readVersion(file, each.targetRelease), content: fromContentBody(each) };
      }),
  );
  if (drafts.length === 0)
    return openDialog(
      <Dialog title={t.nothingToPromote}>
        <Remarks env={env} planned={planned} />
      </Dialog>,
    );
  for (const file of planned.files)
    for (const { message } of file.codedWarnings ?? []) warnings.push(`${fileLabel(file)}: ${message}`);
  openDialog(<PromotionDialog {...{ env, selection, planned, drafts, warning, warnings }} />);
}

/** What a promotion leaves alone, and why. */
function Remarks({ env, planned: { files, earlierRollouts = [] } }: Pick<Props, "env" | "planned">) {
  return (
    <>
      {files
        .filter(({ skipped }) => skipped.length > 0)
        .map((file) => (
          <Notice tone="idle">
            <strong>{t.notPromoted(fileLabel(file))}</strong>
            {groupByReason(file.skipped, env).map(([reason, keys]) => (
              <span class="block">
                {reason}: {keys.join(", ")}
              </span>
            ))}
          </Notice>
        ))}
      {earlierRollouts.map(({ number, obsolete }) => (
        <Notice tone="warning">{(obsolete ? t.obsoletePromotion : t.runningPromotion)(number)}</Notice>
      ))}
    </>
  );
}

function groupByReason(skipped: ComparedKey[], env: string): [string, string[]][] {
  const groups = new Map<string, string[]>();
  for (const each of skipped) {
    const reason = explainStay(each) ?? (each.status === "target-only" ? t.onlyIn(env) : t.notSelected);
    if (!groups.has(reason)) groups.set(reason, []);
    groups
      .get(reason)!
      .push(each.key === "*" ? t.wholeFile : each.profile ? `${each.key} (${each.profile})` : each.key);
  }
  return [...groups];
}

interface Props {
  env: string;
  selection: Selection;
  planned: PromoteResponse;
  drafts: Draft[];
  /** A warning about the selection. */
  warning?: string;
  /** The warnings of the server. */
  warnings: string[];
}

function PromotionDialog({ env, selection, planned, drafts, warning, warnings }: Props) {
  const [overrides, setOverrides] = useState(false);
  const isProtected = planned.files.some((file) => file.codedWarnings?.some(({ code }) => PROTECTIONS.includes(code)));

  const submit = async (message: string, plan: Plan, route: Route) => {
    const path = api`envs/${env}/promote`;
    const reviewed = { ...selection, message, digest: planned.digest, undoEmergency: overrides ? ["*"] : undefined };
    if (route === "emergency") {
      const { change } = await call<PromoteResponse>("POST", path, { body: { ...reviewed, mode: "draft" } });
      if (!change) throw invalidInput(t.noDifferences);
      return closeOnFailure(env, change, releaseInEmergency(env, change, message));
    }
    const body = {
      ...reviewed,
      rollout: isDefault(plan) ? undefined : toRolloutRequest(plan),
      releaseAt: requireDueTime(plan),
      intended: plan.intended,
      reviewers: plan.reviewers ? splitList(plan.reviewers) : undefined,
    };
    let delivery: string | undefined;
    const { outcome, change, rollout } = await mutate<PromoteResponse>("POST", path, {
      body,
      onWarning: (text) => (delivery = localize(text)),
    });
    if (!change && !rollout) throw invalidInput(t.noDifferences);
    showToast(outcome === "released" ? t.released : t.saved, delivery);
    if (rollout) return at.rollout(env, rollout);
    return outcome === "released" && drafts.length === 1 ? at.file(drafts[0]!.file) : at.change(env, change!);
  };
  const notices = (
    <>
      <Remarks env={env} planned={planned} />
      <Warnings of={warnings} />
      {isProtected && (
        <Checkbox checked={overrides} onChange={() => setOverrides(!overrides)}>
          {t.overrideProtection}
        </Checkbox>
      )}
    </>
  );
  const blocked = isProtected && !overrides && t.promotionProtected;
  const planAgain = () => reviewPromotion(env, selection, warning);
  return <ReleaseDialog drafts={drafts} warning={warning} operation={{ notices, blocked, submit, planAgain }} />;
}
