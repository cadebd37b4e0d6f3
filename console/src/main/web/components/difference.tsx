import { useEffect, useMemo, useState } from "preact/hooks";
import { NO_FILE, filePath, maskNewSecrets, readVersion } from "../api/files";
import { ONCE, useLive, useReading } from "../api/live";
import type { Coordinate, Difference, KeyChange } from "../api/types";
import { encodeContent, looksBinary, type Content } from "../text/content";
import { describeLineEnds } from "../text/line-ends";
import { differenceOf } from "../text/lines";
import { displayText, displayValue, markChanges } from "../text/marks";
import { Button, Segments } from "../ui/button";
import { Empty } from "../ui/card";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";
import { prefer, preferences } from "../state/preferences";
import { Values } from "./values";
import type { ComponentProps } from "preact";
import { isRefusal } from "../api/read-status";

const CONTEXT_LINES = 3;
const PORTION = 1_000;
/** The rows that are drawn before the others, so that a long diff appears at once. */
const FIRST_ROWS = 32;
/** Longer files are compared by key only on request, because parsing them delays the diff. */
const KEYS_UP_TO_LINES = 1_000;
const SIGNS = { same: "", removed: "−", added: "+" };

type Line = Difference["lines"][number] & { counterpart?: string };
type Sides = [before: Line | undefined, after: Line | undefined];

/** A diff: the changed keys, then the changed lines with marks on the words that differ. */
export function DifferenceView({ of }: { of: Difference }) {
  const split = preferences.diff === "split";
  const all = useMemo(() => {
    const folded = fold(pair(of.lines));
    return split ? alignSides(folded) : folded;
  }, [of.lines, split]);
  const [portion, more] = usePortion<number | Line | Sides>(all, PORTION);
  const [painted, setPainted] = useState(false);
  useEffect(() => setPainted(true), []);
  const rows = painted ? portion : portion.slice(0, FIRST_ROWS);
  if (of.lines.every((line) => line.kind === "same")) return <Empty text={t.noChangedLines} />;
  return (
    <>
      <Values keys={of.keys} />
      <div class="difference">
        <div class="row end">
          <Segments
            label={t.view}
            options={t.diffLayouts}
            value={preferences.diff}
            onChange={(diff) => prefer({ diff })}
          />
        </div>
        <table>
          <tbody>
            {rows.map((row) =>
              typeof row === "number" ? (
                <tr class="skipped">
                  <td colSpan={split ? 6 : 4}>{t.unchangedLines(row)}</td>
                </tr>
              ) : Array.isArray(row) ? (
                <tr>
                  {row.map((line, side) => (
                    <>
                      <td class={`at ${line?.kind ?? "absent"}`}>{side === 0 ? line?.before : line?.after}</td>
                      <td class={`at ${line?.kind ?? "absent"}`}>{line && SIGNS[line.kind]}</td>
                      <td class={`text half ${line?.kind ?? "absent"}`}>{line && <MarkedLine {...line} />}</td>
                    </>
                  ))}
                </tr>
              ) : (
                <tr class={row.kind}>
                  <td class="at">{row.before}</td>
                  <td class="at">{row.after}</td>
                  <td class="at">{SIGNS[row.kind]}</td>
                  <td class="text">
                    <MarkedLine {...row} />
                  </td>
                </tr>
              ),
            )}
          </tbody>
        </table>
        {more}
      </div>
    </>
  );
}

/** Marks the words that differ from the counterpart. */
export function MarkedLine({ text, counterpart = text }: Pick<Line, "text" | "counterpart">) {
  const segments = useMemo(() => markChanges(text, counterpart), [text, counterpart]);
  return (
    <>
      {segments.map((segment) =>
        segment.changed ? <mark>{displayValue(segment.text)}</mark> : displayText(segment.text),
      )}
    </>
  );
}

/** The diff of two contents, including a change of encoding or line ends. */
export function ContentDiff({ before, after, keys = [] }: { before: Content; after: Content; keys?: KeyChange[] }) {
  const diff = useMemo(() => differenceOf(before.text, after.text), [before.text, after.text]);
  const [oldEnds, newEnds] = [describeLineEnds(before.text), describeLineEnds(after.text)];
  const converted =
    before.text !== "" && (before.encoding !== after.encoding || (oldEnds && newEnds && oldEnds !== newEnds));
  // Content that decodes is always shown, so that a NUL cannot hide an edit from a reviewer.
  if (after.encoding === "bytes" && looksBinary(after))
    return <Empty text={t.binaryContent(encodeContent(after).length)} />;
  return (
    <>
      {converted && (
        <Notice tone="warning">
          {t.encodingChanges(`${before.encoding} ${oldEnds}`, `${after.encoding} ${newEnds}`)}
        </Notice>
      )}
      <DifferenceView of={{ ...diff, keys }} />
    </>
  );
}

/** The diff of a draft. It appears when the server has said which typed values are secrets. */
export function DraftDiff({ file, after, ...diff }: ComponentProps<typeof ContentDiff> & { file: Coordinate }) {
  const masked = useReading(after, async (signal) => (await maskNewSecrets(file, after, signal)) ?? after, ONCE);
  // Only the size of binary content is shown.
  if (looksBinary(after)) return <ContentDiff {...diff} after={after} />;
  if (masked.problem && isRefusal(masked.problem)) return <Empty text={t.noDiffOfInvalid} />;
  return <Shown of={masked}>{(shown) => <ContentDiff {...diff} after={shown} />}</Shown>;
}

/** The diff of two releases. Without `from`, the release is compared with its parent. */
export function ReleaseDiff({ file, from, to }: { file: Coordinate; from?: number; to: number }) {
  const [keysUpToLines, setKeysUpToLines] = useState<number | undefined>(KEYS_UP_TO_LINES);
  const diff = useLive<Difference>(
    `${filePath(file)}/diff`,
    { cluster: file.cluster, from: from || undefined, to, keysUpToLines, context: CONTEXT_LINES },
    ONCE,
  );
  if (diff.problem?.code === "NOT_FOUND")
    return (
      <>
        <Notice tone="idle">{t.earlierReleaseGone}</Notice>
        <WholeRelease file={file} release={to} />
      </>
    );
  return (
    <>
      {diff.value?.keysLeftOut && (
        <div class="padded">
          <Button label={t.compareValues} onClick={() => setKeysUpToLines(undefined)} />
        </div>
      )}
      <Shown of={diff}>{(found) => <DifferenceView of={found} />}</Shown>
    </>
  );
}

export function WholeRelease({ file, release }: { file: Coordinate; release: number }) {
  const version = useReading(release, (signal) => readVersion(file, release, signal), ONCE);
  return <Shown of={version}>{(content) => <ContentDiff before={NO_FILE} after={content} />}</Shown>;
}

/** Pairs each removed line with the added line that replaces it. */
function pair(all: Line[]): Line[] {
  const paired = all.map((line) => ({ ...line }));
  let removed: Line[] = [];
  let next = 0;
  for (const line of paired) {
    if (line.kind === "same") [removed, next] = [[], 0];
    else if (line.kind === "removed") removed.push(line);
    else if (next < removed.length) {
      const old = removed[next++]!;
      [old.counterpart, line.counterpart] = [line.text, old.text];
    }
  }
  return paired;
}

/** Puts each added line next to the removed line that it replaces. */
export function alignSides(rows: (Line | number)[]): (Sides | number)[] {
  const aligned: (Sides | number)[] = [];
  let unpaired = 0;
  for (const row of rows) {
    if (typeof row === "number") unpaired = aligned.push(row);
    else if (row.kind === "same") unpaired = aligned.push([row, row]);
    else if (row.kind === "removed") aligned.push([row, undefined]);
    else if (unpaired < aligned.length) (aligned[unpaired++] as Sides)[1] = row;
    else unpaired = aligned.push([undefined, row]);
  }
  return aligned;
}

/** Replaces each run of lines that is far from a change with its length, including lines that the server left out. */
function fold(all: Line[]): (Line | number)[] {
  const near = all.map(() => false);
  all.forEach((line, i) => {
    if (line.kind !== "same") near.fill(true, Math.max(0, i - CONTEXT_LINES), i + CONTEXT_LINES + 1);
  });
  const rows: (Line | number)[] = [];
  const skip = (count: number) => rows.push(count + (typeof rows.at(-1) === "number" ? (rows.pop() as number) : 0));
  let next = 1;
  all.forEach((line, i) => {
    if (line.before && line.before > next) skip(line.before - next);
    if (line.before) next = line.before + 1;
    if (near[i]) rows.push(line);
    else skip(1);
  });
  return rows;
}
