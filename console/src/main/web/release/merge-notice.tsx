import { useMemo } from "preact/hooks";
import type { Version } from "../api/files";
import { invalidInput } from "../api/http";
import type { Content } from "../text/content";
import { displayText } from "../text/marks";
import { mergeTexts, type Conflict } from "../text/merge";
import { Button } from "../ui/button";
import { FormDialog, openDialog } from "../ui/dialog";
import { Checkbox } from "../ui/fields";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";
import { findDraft, saveDraft, type Draft } from "../components/drafts";
import type { Editing } from "./editing";
import { findKeyConflicts, keepEntries } from "./key-conflicts";

type Choice = keyof Conflict | "both";

function resolve({ mine, theirs }: Conflict, choice: Choice): string {
  return { mine, theirs, both: theirs + mine }[choice];
}

/** Both sides can be kept only if they are whole lines. */
function listChoices({ mine, theirs }: Conflict): Choice[] {
  return mine && /[\r\n]$/.test(theirs) ? ["mine", "theirs", "both"] : ["mine", "theirs"];
}

/** Offers a merge if the file has a newer release than the one that the draft was made from. */
export function MergeNotice({ editing: { draft, current } }: { editing: Editing }) {
  const outdated = draft.base.release !== current.release;
  const pieces = useMemo(() => (outdated ? mergeDraft(draft, current) : []), [draft, current]);
  if (!outdated) return null;
  const conflicts = pieces.filter((piece) => typeof piece !== "string");
  const save = (content: Content) => {
    if (findDraft(draft.file) !== draft) throw invalidInput(t.draftChanged);
    saveDraft({ ...draft, base: current, content });
  };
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
    const secret = keys.find(({ mine, theirs }) => mine.secret || theirs.secret);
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
  const action =
    conflicts.length === 0 ? (
      <Button label={t.merge} onClick={() => merge([])} />
    ) : (
      <Button
        label={t.resolveConflicts}
        onClick={() =>
          openDialog(<ConflictDialog conflicts={conflicts} byLines={canMergeLines(draft, current)} merge={merge} />)
        }
      />
    );
  return (
    <Notice tone="warning" action={action}>
      {current.release === 0 ? t.deletedMeanwhile : t.releasedMeanwhile(current.release)}
    </Notice>
  );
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
  merge,
}: {
  byLines?: boolean;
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
        <fieldset class="row">
          <legend>{t.conflictNumber(i + 1)}</legend>
          {(byLines ? listChoices(conflict) : (["mine", "theirs"] as const)).map((side) => (
            <div class="conflict-side inset">
              <Checkbox type="radio" required name={`conflict-${i}`} value={side}>
                {t.conflictSides[side]}
              </Checkbox>
              <code class="block">{displayText(resolve(conflict, side)) || t.emptyValue}</code>
            </div>
          ))}
        </fieldset>
      ))}
    </FormDialog>
  );
}
