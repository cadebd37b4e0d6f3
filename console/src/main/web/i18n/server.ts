import { preferences } from "../state/preferences";
import { adviseControls } from "./advice";

/** Follows a syntax error. The console has no control that stores a file without its keys. */
const FORMAT_ADVICE = /; to store the file as it is, without keys, set its format: --format text .*?attune\.json/;

let toChinese: ((message: string) => string) | undefined;

/** Loads the translations of the server's messages if the reader needs them. */
export async function loadServerMessages(): Promise<void> {
  if (preferences.language !== "zh" || toChinese) return;
  try {
    ({ toChinese } = await import("./server/zh"));
  } catch {
    // The messages stay in English.
  }
}

/** Returns a message of the server in the reader's language, with the console's controls for its advice. Do not pass text that a user wrote. */
export function localize(message: string | null | undefined): string {
  return adviseControls(translateMessage(message?.replace(FORMAT_ADVICE, "")));
}

/** Returns a message of the server in the reader's language, and otherwise as it is. */
export function translateMessage(message: string | null | undefined): string {
  return message && preferences.language === "zh" && toChinese ? toChinese(message) : (message ?? "");
}
