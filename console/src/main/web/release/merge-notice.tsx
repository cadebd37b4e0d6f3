import { useMemo } from "preact/hooks";
import { filePath, maskNewSecrets, readVersion, type Version } from "../api/files";
import type { GrayRuleList } from "../api/generated";
import { invalidInput } from "../api/http";
import { ONCE, useLive, useReading } from "../api/live";
import { isRefusal } from "../api/read-status";
import type { Content } from "../text/content";
import { compare, lines } from "../text/lines";
import { MASK, displayText } from "../text/marks";
import { canKeepBoth, mergeTexts, type Conflict } from "../text/merge";
import { Button } from "../ui/button";
import { Sides } from "../ui/conflicts";
import { FormDialog, openDialog } from "../ui/dialog";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";
import { findDraft, saveDraft, type Draft } from "../components/drafts";
import type { Editing } from "./editing";
import { findKeyConflicts, keepEntries } from "./key-conflicts";

type Choice = keyof Conflict | "both";

function resolve({ mine, theirs }: Conflict, choice: Choice): string {
  return { mine, theirs, both: theirs + mine }[choice];
}

function listChoices(conflict: Conflict): Choice[] {
  return canKeepBoth(conflict) ? ["mine", "theirs", "both"] : ["mine", "theirs"];
}

/** Offers a merge if the file, or the canary rule that is edited, has a newer release than the draft was made from. */
export function MergeNotice({ editing: { draft, current, changed } }: { editing: Editing }) {
  const { file, base, rule, ruleBase } = draft;
  const release = useLive<GrayRuleList>(ruleBase && `${filePath(file)}/gray`, {
    cluster: file.cluster,
  }).value?.rules.find(({ name }) => name === rule)?.release;
  const ofRule = useReading(
    release === ruleBase?.release ? undefined : release,
    (signal) => readVersion(file, release!, signal),
    ONCE,
  ).value;
  const ruleDraft = useMemo(() => ruleBase && { ...draft, base: ruleBase }, [draft]);
  const save = (merged: Partial<Draft>) => {
    if (findDraft(file) !== draft) throw invalidInput(t.draftChanged);
    saveDraft({ ...draft, ...merged });
  };
  if (ruleDraft && ofRule)
    return (
      <MergeOffer draft={ruleDraft} current={ofRule} save={(content) => save({ content, ruleBase: ofRule })}>
        {t.ruleChangedMeanwhile}
      </MergeOffer>
    );
  if (!changed || base.release === current.release) return null;
  return (
    <MergeOffer draft={draft} current={current} save={(content) => save({ content, base: current })}>
      {current.release === 0 ? t.deletedMeanwhile : t.releasedMeanwhile(current.release)}
    </MergeOffer>
  );
}

interface OfferProps {
  draft: Draft;
  current: Version;
  save: (merged: Content) => void;
  children: string;
}

function MergeOffer({ draft, current, save, children }: OfferProps) {
  const pieces = useMemo(() => mergeDraft(draft, current), [draft, current]);
  const conflicts = pieces.filter((piece) => typeof piece !== "string");
  const merge = async (choices: Choice[]) => {
    const text = pieces
      .map((piece) => (typeof piece === "string" ? piece : resolve(piece, choices[conflicts.indexOf(piece)]!)))
      .join("");
    const keepsEncoding = canMergeLines(draft, current)
      ? draft.content.encoding !== draft.base.encoding
      : choices[0] === "mine";
    const merged = { text, encoding: (keepsEncoding ? draft.content : current).encoding };
    const keys = await findKeyConflicts(
      draft,
      current,
      merged,
      conflicts.filter((_, i) => choices[i] !== "both"),
    );
    if (keys.length === 0) return save(merged);
    const masks = await findMaskedLines(draft);
    const secret = keys.find(
      ({ mine, theirs }) => mine.secret || theirs.secret || mine.source.some((line) => masks.has(line)),
    );
    if (secret) throw invalidInput(t.secretConflict(secret.mine.key));
    const shown = keys.map(({ mine, theirs }) => ({
      mine: `${mine.key} = ${mine.value}`,
      theirs: `${theirs.key} = ${theirs.value}`,
    }));
    const keep = (sides: Choice[]) =>
      keepEntries(
        draft.file,
        merged,
        keys.map((key, i) => (sides[i] === "mine" ? key.mine : key.theirs)),
        keys.map((key, i) => (sides[i] === "mine" ? key.theirs : key.mine)),
      ).then(save);
    openDialog(<ConflictDialog conflicts={shown} merge={keep} />);
  };
  const choose = async () => {
    const masks = await findMaskedLines(draft);
    const show = (text: string) =>
      lines(text)
        .map((line) => masks.get(line) ?? line)
        .join("\n");
    openDialog(
      <ConflictDialog conflicts={conflicts} byLines={canMergeLines(draft, current)} show={show} merge={merge} />,
    );
  };
  const action =
    conflicts.length === 0 ? (
      <Button label={t.merge} onClick={() => merge([])} />
    ) : (
      <Button label={t.resolveConflicts} onClick={choose} />
    );
  return (
    <Notice tone="warning" action={action}>
      {children}
    </Notice>
  );
}

/** Returns what to show for each line with a typed secret. If the server refuses the draft, any typed line may have one. */
async function findMaskedLines({ file, base, content }: Draft): Promise<Map<string, string>> {
  const masked = await maskNewSecrets(file, content).catch((failure: unknown) => {
    if (!isRefusal(failure)) throw failure;
    return base;
  });
  const [typed, safe] = [lines(content.text), lines((masked ?? content).text)];
  const masks = new Map<string, string>();
  for (const { oldFrom, oldTo, newFrom, newTo } of compare(typed, safe)) {
    const paired = masked !== base && oldTo - oldFrom === newTo - newFrom;
    for (let i = oldFrom; i < oldTo; i++) masks.set(typed[i]!, paired ? safe[newFrom + i - oldFrom]! : MASK);
  }
  masks.delete("");
  return masks;
}

function canMergeLines({ base, content }: Draft, current: Version): boolean {
  return current.release > 0 && [base, content, current].every(({ encoding }) => encoding !== "bytes");
}

function mergeDraft(draft: Draft, current: Version): (string | Conflict)[] {
  if (!canMergeLines(draft, current)) return [{ mine: draft.content.text, theirs: current.text }];
  return mergeTexts(draft.base.text, draft.content.text, current.text);
}

function ConflictDialog({
  conflicts,
  byLines,
  show = (text) => text,
  merge,
}: {
  byLines?: boolean;
  show?: (text: string) => string;
  conflicts: Conflict[];
  merge: (choices: Choice[]) => Promise<void>;
}) {
  return (
    <FormDialog
      large
      title={t.resolveConflicts}
      action={t.merge}
      onSubmit={(values) => merge(conflicts.map((_, i) => values.text(`conflict-${i}`) as Choice))}
    >
      <p>{t.conflictHelp}</p>
      {conflicts.map((conflict, i) => (
        <Sides
          label={t.conflictNumber(i + 1)}
          name={`conflict-${i}`}
          sides={Object.fromEntries(
            (byLines ? listChoices(conflict) : (["mine", "theirs"] as const)).map((side) => [
              side,
              <code class="block">{displayText(show(resolve(conflict, side))) || t.emptyValue}</code>,
            ]),
          )}
        />
      ))}
    </FormDialog>
  );
}
