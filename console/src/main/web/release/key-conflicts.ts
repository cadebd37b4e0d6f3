import { editKeys, parseKeys, type KeyEntry } from "../api/files";
import { toProblem } from "../api/http";
import type { Coordinate } from "../api/types";
import type { Content } from "../text/content";
import { lines } from "../text/lines";
import { splitLines, type Conflict } from "../text/merge";
import type { Draft } from "../components/drafts";

/** A key that both sides set in different places. A merge by lines keeps both entries, and the later one would win. */
type KeyConflict = Record<"mine" | "theirs", SourceEntry>;

type SourceEntry = KeyEntry & { source: string[] };

/** Returns the conflicts that remain after the user has resolved those between lines. */
export async function findKeyConflicts(
  draft: Draft,
  current: Content,
  merged: Content,
  resolved: Conflict[],
): Promise<KeyConflict[]> {
  const read = (content: Content) => readEntries(draft.file, content);
  const [base, own, other, both] = await Promise.all([
    read(draft.base),
    read(draft.content),
    read(current),
    read(merged),
  ]);
  const isIn = (text: string, { source }: SourceEntry) => lines(text).some((line) => source.includes(line));
  return [...both].flatMap(([name, { key, value }]) => {
    const [before, mine, theirs] = [base, own, other].map((side) => side.get(name));
    // Inserting a list element renumbers the others, so an index does not identify an entry.
    if (!mine || !theirs || key.includes("[") || new Set([before?.value, mine.value, theirs.value]).size < 3) return [];
    if (resolved.some((conflict) => isIn(conflict.mine, mine) && isIn(conflict.theirs, theirs))) return [];
    return value === mine.value || value === theirs.value ? [{ mine, theirs }] : [];
  });
}

/**
 * Keeps only the chosen entry of each key. The entry stays in its place if dropping the lines of the others gives the
 * same values as the server's edit, which appends it.
 */
export async function keepEntries(
  file: Coordinate,
  content: Content,
  chosen: KeyEntry[],
  dropped: SourceEntry[],
): Promise<Content> {
  const edits = chosen.flatMap(({ key, profile, value, type }) => [
    { key, profile, remove: true },
    { key, profile, value, type },
  ]);
  const appended = await editKeys(file, content, edits);
  const text = dropped.reduce<string | undefined>((rest, { source }) => rest && dropLines(rest, source), content.text);
  if (!text) return appended;
  const inPlace = { ...content, text };
  const [expected, actual] = await Promise.all([readEntries(file, appended), readEntries(file, inPlace)]);
  const equal =
    expected.size === actual.size && [...expected].every(([name, { value }]) => actual.get(name)?.value === value);
  return equal ? inPlace : appended;
}

/** Removes a run of lines. Returns nothing unless the run occurs exactly once. */
function dropLines(text: string, run: string[]): string | undefined {
  const starts = lines(text).flatMap((_, i, all) => (run.every((line, j) => all[i + j] === line) ? i : []));
  if (starts.length !== 1) return undefined;
  const rest = splitLines(text).toSpliced(starts[0]!, run.length).join("");
  return /[\r\n]$/.test(text) ? rest : rest.replace(/(\r\n?|\n)$/, "");
}

/** Returns the last entry of each key. Invalid content has none; the check of the draft reports its error. */
async function readEntries(file: Coordinate, content: Content): Promise<Map<string, SourceEntry>> {
  const { keys } = await parseKeys(file, content).catch((failure: unknown) => {
    if (toProblem(failure).status !== 400) throw failure;
    return { keys: [] };
  });
  const all = lines(content.text);
  const entries = new Map<string, SourceEntry>();
  for (const entry of keys) {
    const source = all.slice(entry.line - 1, entry.endLine);
    // The server masks secrets, so they are told apart by their source lines.
    const value = entry.secret ? source.join("\n") : entry.value;
    entries.set(`${entry.profile}\n${entry.key}`, { ...entry, value, source });
  }
  return entries;
}
