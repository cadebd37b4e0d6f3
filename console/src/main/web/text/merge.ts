import { compare } from "./lines";

/** A comment or an empty line. */
const REMARK = /^\s*(#|$)/;

/** Lines that both sides changed in different ways. */
export interface Conflict {
  mine: string;
  theirs: string;
}

/** Merges two edits of the same text. Returns the merged pieces in order, with a conflict wherever a choice is needed. */
export function mergeTexts(base: string, mine: string, theirs: string): (string | Conflict)[] {
  const ending = /\r\n?|\n/.exec(base + theirs + mine)?.[0] ?? "\n";
  const original = splitLines(base);
  const sides = { mine: splitLines(mine), theirs: splitLines(theirs) };
  const edits = (["mine", "theirs"] as const)
    .flatMap((side) => compare(original, sides[side]).map((hunk) => ({ ...hunk, side })))
    .sort((a, b) => a.oldFrom - b.oldFrom);
  const pieces: (string | Conflict)[][] = [];
  // How many lines each side has gained up to the current position.
  const shift = { mine: 0, theirs: 0 };
  let end = 0;
  for (let next = 0; next < edits.length;) {
    const start = edits[next]!.oldFrom;
    pieces.push([original.slice(end, start).join("")]);
    const shiftAtStart = { ...shift };
    for (end = start; next < edits.length && edits[next]!.oldFrom <= end; next++) {
      const { side, oldTo, newTo } = edits[next]!;
      end = Math.max(end, oldTo);
      shift[side] = newTo - oldTo;
    }
    const region = (side: keyof Conflict) => sides[side].slice(start + shiftAtStart[side], end + shift[side]);
    pieces.push(mergeRegion(original.slice(start, end), region("mine"), region("theirs"), ending));
  }
  return [...pieces.flat(), original.slice(end).join("")];
}

/** Both sides can be kept only if they are whole lines, and do not set the same key. */
export function canKeepBoth({ mine, theirs }: Conflict): boolean {
  if (!mine || !/[\r\n]$/.test(theirs)) return false;
  const taken = listOuterKeys(theirs);
  return !listOuterKeys(mine).some((key) => taken.includes(key));
}

/** Returns the keys of the least indented lines, with their indentation. A list element has none. */
function listOuterKeys(text: string): string[] {
  const entries = splitLines(text).filter((line) => !REMARK.test(line));
  const depth = entries.reduce((least, line) => Math.min(least, line.search(/\S/)), Infinity);
  return entries
    .filter((line) => line.search(/\S/) === depth)
    .flatMap((line) => /^(\s*[^\s:=<{[]+)\s*[:=]/.exec(line)?.[1] ?? []);
}

/** Splits a text into lines that include their line ends. */
export function splitLines(text: string): string[] {
  return text.match(/[^\r\n]*(\r\n?|\n)|[^\r\n]+/g) ?? [];
}

/**
 * Merges a run of edits that overlap or touch. If both sides only changed values in place, which shows in equal
 * beginnings of the lines, each line is merged separately.
 */
function mergeRegion(base: string[], mine: string[], theirs: string[], ending: string): (string | Conflict)[] {
  const beginnings = (side: string[]) => side.map((line) => /^\s*[^\s:=>]*/.exec(line)![0]);
  const expected = beginnings(base);
  const aligned =
    new Set(expected).size === base.length &&
    [mine, theirs].every((side) => JSON.stringify(beginnings(side)) === JSON.stringify(expected));
  if (aligned) return base.map((line, i) => pickChanged(line, mine[i]!, theirs[i]!));
  const whole = pickChanged(base.join(""), mine.join(""), theirs.join(""));
  return (typeof whole !== "string" && mergeEntries([base, mine, theirs], ending)) || [whole];
}

/** Merges neighboring entries one by one. Returns nothing unless they are siblings whose order both sides agree on. */
function mergeEntries(sides: string[][], ending: string): (string | Conflict)[] | undefined {
  const isOpen = (line = "\n") => !/[\r\n]$/.test(line);
  const indent = /^[ \t]*/.exec(sides.flat().find((line) => !REMARK.test(line)) ?? "")![0];
  const [base, mine, theirs] = sides.map((side) =>
    groupEntries(
      side.map((line) => (isOpen(line) ? line + ending : line)),
      indent,
    ),
  );
  if (!base || !mine || !theirs) return undefined;
  const names = [...theirs.keys()];
  let position = 0;
  for (const name of mine.keys()) {
    if (!theirs.has(name)) names.splice(position, 0, name);
    position = names.indexOf(name, position) + 1;
    if (position === 0) return undefined;
  }
  const pieces = names
    .map((name) => pickChanged(base.get(name) ?? "", mine.get(name) ?? "", theirs.get(name) ?? ""))
    .filter(Boolean);
  const last = pieces.at(-1);
  if (!last || !sides.slice(1).every((side) => isOpen(side.at(-1)))) return pieces;
  const chop = (text: string) => text.replace(/(\r\n?|\n)$/, "");
  return pieces.with(-1, typeof last === "string" ? chop(last) : { mine: chop(last.mine), theirs: chop(last.theirs) });
}

/** Groups each line that starts with a unique name with the comments above it and the deeper lines below it. */
function groupEntries(lines: string[], indent: string): Map<string, string> | undefined {
  const entries = new Map<string, string>();
  let name: string | undefined;
  let pending = "";
  for (const line of lines) {
    pending += line;
    if (REMARK.test(line)) continue;
    if (!line.startsWith(indent) || line.trimEnd().endsWith("\\")) return undefined;
    const rest = line.slice(indent.length);
    const nested = /^\s/.test(rest);
    if (!nested) name = /^([^\s:=<]+)\s*[:=]/.exec(rest)?.[1];
    if (!name || (!nested && entries.has(name))) return undefined;
    entries.set(name, (entries.get(name) ?? "") + pending);
    pending = "";
  }
  return pending ? undefined : entries;
}

function pickChanged(base: string, mine: string, theirs: string): string | Conflict {
  if (mine === base) return theirs;
  return theirs === base || theirs === mine ? mine : { mine, theirs };
}
