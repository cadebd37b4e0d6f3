import { t } from "../i18n/words";
import { compare } from "./lines";

export interface Segment {
  text: string;
  changed: boolean;
}

const TOKENS = /(?:\{sealed:[\w.~:@+-]+\})+|\{secret\}.*|\w+|[^]/gu;
const TOKENS_MAX = 400;

export const MASK = "••••••";

/** Precedes plaintext that the server is to encrypt. */
export const MARK = "{secret}";

/** Adjacent ciphertexts are one secret. */
export const CIPHERTEXTS = /(?:\{sealed:[\w.~:@+-]+\})+/g;

/** Returns the text to show for a secret. The ciphertext of an empty value has a fixed length. */
export function maskSecret(secret: string): string {
  return /^\{sealed:[^}]*~[\w-]{118}\}$/.test(secret) ? `‹${t.valueNotSet}›` : MASK;
}

/** Splits a line into the words that it shares with its counterpart in a diff, and those that differ. */
export function markChanges(line: string, counterpart: string): Segment[] {
  const own: string[] = line.match(TOKENS) ?? [];
  const other: string[] = counterpart.match(TOKENS) ?? [];
  const segments: Segment[] = [];
  let position = 0;
  const takeUntil = (end: number, changed: boolean) => {
    if (end > position) segments.push({ text: own.slice(position, end).join(""), changed });
    position = end;
  };
  for (const { newFrom, newTo } of compare(other, own, TOKENS_MAX)) {
    takeUntil(newFrom, false);
    takeUntil(newTo, true);
  }
  takeUntil(own.length, false);
  return segments;
}

/** Prepares a line for display: masks secrets, and names the characters that have no visible shape. */
export function displayText(text: string): string {
  return text
    .replace(/(?<![${])\{secret\}.*/g, MASK)
    .replace(CIPHERTEXTS, maskSecret)
    .replace(
      /(?![ \t\r\n])[\p{Cc}\p{Cf}\p{Z}]/gu,
      (character) => `‹U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0")}›`,
    );
}

/** Like {@link displayText}, and also draws spaces and tabs at both ends. */
export function displayValue(text: string): string {
  const draw = (blanks: string) => blanks.replaceAll(" ", "·").replaceAll("\t", "→");
  const start = text.length - text.trimStart().length;
  const end = Math.max(start, text.trimEnd().length);
  return displayText(draw(text.slice(0, start)) + text.slice(start, end) + draw(text.slice(end)));
}
