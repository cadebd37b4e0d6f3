import type { ComponentProps } from "preact";
import { filePath } from "../api/files";
import type { GrayRuleList } from "../api/generated";
import { read } from "../api/http";
import type { Live } from "../api/live";
import type { Check } from "../api/types";
import { at, go } from "../components/here";
import { useKeys } from "../ui/keys";
import { Button } from "../ui/button";
import { confirmAction, openDialog } from "../ui/dialog";
import { showFailure } from "../ui/dialog-state";
import { ErrorNotice } from "../ui/shown";
import { Notice } from "../ui/status";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { discardDraft, findDraft, isVolatile, saveDraft } from "../components/drafts";
import { RuleDialog } from "./canary-dialog";
import type { Editing } from "./editing";
import { CheckSummary, ReleaseDialog } from "./release-dialog";

interface Props {
  editing: Editing;
  check: Live<Check>;
  /** Whether a field holds a value that is not in the draft yet. */
  typing?: boolean;
  dialog?: Pick<ComponentProps<typeof ReleaseDialog>, "defaultNote" | "filePage">;
}

/** Sums up the draft of the open file, and leads to its review. */
export function ReleaseBar({ editing, check, typing, dialog }: Props) {
  const { file, base, rule } = editing.draft;
  const blocked = base.release !== editing.current.release && t.mergeFirst;
  const review = async () => {
    // A field applies its value when it loses the focus. One that failed earlier tries again.
    document.querySelector<HTMLElement>("main [aria-invalid=true]")?.focus();
    if (document.activeElement instanceof HTMLTextAreaElement) document.activeElement.blur();
    if (!(await editing.settle()) || blocked) return;
    const draft = findDraft(file);
    if (!draft) return;
    if (!draft.rule) return openDialog(<ReleaseDialog drafts={[draft]} {...dialog} />);
    const { stable, rules } = await read<GrayRuleList>(`${filePath(file)}/gray`, { query: { cluster: file.cluster } });
    const edited = rules.find(({ name }) => name === draft.rule);
    // If the rule has ended, this becomes an ordinary draft, which can start a new one.
    if (!edited) saveDraft({ ...draft, rule: undefined, ruleBase: undefined });
    openDialog(<RuleDialog file={file} stable={stable} rule={edited} rules={rules} />);
  };
  useKeys({
    "Mod+Enter": () => void review().catch(showFailure),
    d: () =>
      editing.changed ? void review().catch(showFailure) : go(at.file(file, { tab: "releases", to: base.release })),
  });
  if (!editing.changed && !typing) return null;

  const discard = () =>
    confirmAction({ action: t.discardDraft, effect: t.draftIsLost(file.file), run: () => discardDraft(file) });
  const result = typing ? undefined : check.value;
  const keys = result?.keys ?? [];
  return (
    <div class="release-bar card stack tight">
      {check.problem && <ErrorNotice problem={check.problem} />}
      {result?.problem && <Notice tone="failed">{localize(result.problem.detail)}</Notice>}
      <div class="row">
        <strong>{keys.length > 0 ? t.keysChanged(keys.length) : t.draft}</strong>
        {result && <CheckSummary check={result} />}
        <small class="grow">{isVolatile(file) && t.draftVolatile}</small>
        <Button label={t.discard} onClick={discard} />
        <Button
          kind="primary"
          label={rule ? t.updateRule(rule) : t.reviewAndRelease}
          blocked={blocked}
          onClick={review}
        />
      </div>
    </div>
  );
}
