import type { KeyChange } from "../api/types";
import type { Content } from "../text/content";
import { FLAG_FILE, parseFlags, type Flag } from "./model";
import { describeServing } from "./serving";

const AUDIENCE_KEY = /^flags\b.*\.(state|defaultVariant|targeting)($|[.[])/;

/** Returns the names of the flags that were added, edited or removed. */
export function listChangedFlags(
  before: Map<string, Flag> | undefined,
  after: Map<string, Flag> | undefined,
): string[] {
  return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])])].filter(
    (name) => JSON.stringify(before?.get(name)) !== JSON.stringify(after?.get(name)),
  );
}

/** Returns the changed keys of a file. For flags, what each one serves replaces the many keys of its rules. */
export function summarizeKeys(file: string, before: Content, after: Content, keys: KeyChange[] = []): KeyChange[] {
  const [older, newer] =
    file === FLAG_FILE && keys.length > 0 ? [before, after].map(({ text }) => parseFlags(text)) : [];
  if (!older || !newer) return keys;
  const audience = (flag?: Flag) => flag && JSON.stringify([flag.state, flag.defaultVariant, flag.targeting]);
  const serving = (flag?: Flag) => flag && describeServing(flag).join("; ");
  const flags = [...new Set([...older.keys(), ...newer.keys()])]
    .filter((key) => audience(older.get(key)) !== audience(newer.get(key)))
    .map((key) => ({ key, before: serving(older.get(key)), after: serving(newer.get(key)) }));
  return [...flags, ...keys.filter(({ key }) => !AUDIENCE_KEY.test(key))];
}
