import { preferences } from "../state/preferences";
import { en, type Words } from "./en";
import { zh } from "./zh";

const languages: Record<"en" | "zh", Words> = { en, zh };

/** Returns the word for a code of the server, or the fallback if the code is unknown. */
export function translate(words: Record<string, string>, code: string, fallback = code): string {
  return Object.hasOwn(words, code) ? words[code]! : fallback;
}

/** The words of the reader's language, whichever that is when they are read. */
export const t: Words = new Proxy(en, {
  get: (_, word) => languages[preferences.language][word as keyof Words],
});
