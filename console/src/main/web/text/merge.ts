import { compare } from "./lines";

/** Lines that both sides changed in different ways. */
export interface Conflict {
  mine: string;
  theirs: string;
}

/** Merges two edits of the same text. Returns the merged pieces in order, with a conflict wherever a choice is needed. */
export function mergeTexts(base: string, mine: string, theirs: string): (string | Conflict)[] {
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
    pieces.push(mergeRegion(original.slice(start, end), region("mine"), region("theirs")));
  }
  return [...pieces.flat(), original.slice(end).join("")];
}

/** Splits a text into lines that include their line ends. */
function splitLines(text: string): string[] {
  return text.match(/[^\r\n]*(\r\n?|\n)|[^\r\n]+/g) ?? [];
}

/**
 * Merges a run of edits that overlap or touch. If both sides only changed values in place, which shows in equal
 * beginnings of the lines, each line is merged separately.
 */
function mergeRegion(base: string[], mine: string[], theirs: string[]): (string | Conflict)[] {
  const beginnings = (side: string[]) => side.map((line) => /^\s*[^\s:=>]*/.exec(line)![0]);
  const expected = beginnings(base);
  const aligned =
    new Set(expected).size === base.length &&
    [mine, theirs].every((side) => JSON.stringify(beginnings(side)) === JSON.stringify(expected));
  if (aligned) return base.map((line, i) => pickChanged(line, mine[i]!, theirs[i]!));
  return [pickChanged(base.join(""), mine.join(""), theirs.join(""))];
}

function pickChanged(base: string, mine: string, theirs: string): string | Conflict {
  if (mine === base) return theirs;
  return theirs === base || theirs === mine ? mine : { mine, theirs };
}
