import type { Flag } from "./model";

/** Returns the names of the flags that were added, edited or removed. */
export function listChangedFlags(before: Flag[] = [], after: Flag[] = []): string[] {
  const [older, newer] = [before, after].map((flags) => new Map(flags.map((flag) => [flag.name, flag.definition])));
  return [...new Set([...older!.keys(), ...newer!.keys()])].filter((name) => older!.get(name) !== newer!.get(name));
}
