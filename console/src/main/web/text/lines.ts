/** A line of a diff, with its numbers in the old and the new text. */
export interface DiffLine {
  kind: "same" | "removed" | "added";
  before?: number;
  after?: number;
  text: string;
}

/** A run of lines that differs: these of the old text are replaced by those of the new one. Positions count from 0. */
export interface Hunk {
  oldFrom: number;
  oldTo: number;
  newFrom: number;
  newTo: number;
}

/** How many edits are looked for before everything between the equal ends counts as one difference. */
const EDITS_MAX = 1_000;

export function lines(text: string): string[] {
  return text.split(/\r\n?|\n/);
}

/** What differs between two texts, line by line, by Myers' algorithm. */
export function compare(before: string[], after: string[], editsMax = EDITS_MAX): Hunk[] {
  let start = 0;
  while (start < before.length && start < after.length && before[start] === after[start]) start++;
  let end = 0;
  while (
    end < before.length - start &&
    end < after.length - start &&
    before[before.length - 1 - end] === after[after.length - 1 - end]
  )
    end++;
  const old = before.slice(start, before.length - end);
  const now = after.slice(start, after.length - end);
  if (old.length === 0 && now.length === 0) return [];
  const whole = [{ oldFrom: 0, oldTo: old.length, newFrom: 0, newTo: now.length }];
  const found = old.length === 0 || now.length === 0 ? whole : (shortest(old, now, editsMax) ?? whole);
  return found.map((each) => ({
    oldFrom: each.oldFrom + start,
    oldTo: each.oldTo + start,
    newFrom: each.newFrom + start,
    newTo: each.newTo + start,
  }));
}

/** Undefined when it takes too many edits to be worth the time. */
function shortest(old: string[], now: string[], editsMax: number): Hunk[] | undefined {
  const most = Math.min(editsMax, old.length + now.length);
  // How far the old text is used up on each diagonal, counted from the middle.
  const furthest = new Int32Array(2 * most + 3);
  const middle = most + 1;
  const trail: Int32Array[] = [];
  for (let edits = 0; edits <= most; edits++) {
    trail.push(furthest.slice());
    for (let diagonal = -edits; diagonal <= edits; diagonal += 2) {
      const from = cameFrom(furthest, middle, diagonal, edits);
      let x = furthest[middle + from]! + (from < diagonal ? 1 : 0);
      while (x < old.length && x - diagonal < now.length && old[x] === now[x - diagonal]) x++;
      furthest[middle + diagonal] = x;
      if (x >= old.length && x - diagonal >= now.length) return retrace(trail, middle, old.length, now.length);
    }
  }
  return undefined;
}

/** The diagonal from which one more edit leads furthest on this one. */
function cameFrom(furthest: Int32Array, middle: number, diagonal: number, edits: number): number {
  const adds = diagonal === -edits;
  const removes = diagonal === edits && edits > 0;
  const further = furthest[middle + diagonal - 1]! < furthest[middle + diagonal + 1]!;
  return adds || (!removes && further) ? diagonal + 1 : diagonal - 1;
}

/** Follows the trail back from the end, and joins edits that touch. */
function retrace(trail: Int32Array[], middle: number, oldEnd: number, newEnd: number): Hunk[] {
  const hunks: Hunk[] = [];
  let x = oldEnd;
  let y = newEnd;
  for (let edits = trail.length - 1; edits > 0; edits--) {
    const furthest = trail[edits]!;
    const from = cameFrom(furthest, middle, x - y, edits);
    const oldFrom = furthest[middle + from]!;
    const newFrom = oldFrom - from;
    const removed = from < x - y ? 1 : 0;
    const edit = { oldFrom, oldTo: oldFrom + removed, newFrom, newTo: newFrom + 1 - removed };
    const next = hunks[0];
    if (next && next.oldFrom === edit.oldTo && next.newFrom === edit.newTo) {
      next.oldFrom = edit.oldFrom;
      next.newFrom = edit.newFrom;
    } else hunks.unshift(edit);
    x = oldFrom;
    y = newFrom;
  }
  return hunks;
}

/** Two texts as one list of lines: equal, removed and added ones. */
export function differenceOf(before: string, after: string): { lines: DiffLine[] } {
  // The end of the last line begins no other one, unless just that is different.
  const whole = [before, after].every((text) => text === "" || /[\r\n]$/.test(text));
  const split = (text: string) => (text === "" ? [] : lines(text).slice(0, whole ? -1 : undefined));
  const old = split(before);
  const now = split(after);
  const shown: DiffLine[] = [];
  let at = 0;
  const equal = (to: number, shift: number) => {
    for (; at < to; at++) shown.push({ kind: "same", before: at + 1, after: at + shift + 1, text: old[at]! });
  };
  let shift = 0;
  for (const each of compare(old, now)) {
    equal(each.oldFrom, shift);
    for (; at < each.oldTo; at++) shown.push({ kind: "removed", before: at + 1, text: old[at]! });
    for (let i = each.newFrom; i < each.newTo; i++) shown.push({ kind: "added", after: i + 1, text: now[i]! });
    shift = each.newTo - each.oldTo;
  }
  equal(old.length, shift);
  return { lines: shown };
}
