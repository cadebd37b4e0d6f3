import { editKeys, parseKeys, type KeyEntry } from "../../api/files";
import { invalidInput, toProblem } from "../../api/http";
import type { Draft } from "../../components/drafts";
import type { Content } from "../../text/content";
import { compare } from "../../text/lines";
import { t } from "../../i18n/words";
import type { KeyRow } from "./key-row";

/**
 * Returns the draft's content without its edit of one key. Restoring the released lines keeps the key's position,
 * comment and ciphertext. If that would affect another key, the server sets the released value instead.
 */
export async function undoRow({ file, base, content }: Draft, released: KeyEntry[], row: KeyRow): Promise<Content> {
  const { key, profile } = row;
  const isOwn = (entry: KeyEntry) => entry.key === key && entry.profile === profile;
  const before = released.findLast(isOwn);
  if (!before) return editKeys(file, content, [{ key, profile, remove: true }]);

  const drafted = (await parseKeys(file, content)).keys;
  const now = drafted.findLast(isOwn);
  const others = drafted.filter((entry) => entry !== now);
  if (!now || others.every(({ line, endLine }) => endLine < now.line || line > now.endLine)) {
    const restored = { encoding: content.encoding, text: restoreLines(base.text, before, content.text, now) };
    try {
      if (listValues((await parseKeys(file, restored)).keys) === listValues([...others, before])) return restored;
    } catch (failure) {
      if (toProblem(failure).status !== 400) throw failure;
    }
  }
  if (before.secret || now?.secret) throw invalidInput(t.cannotUndoSecret);
  const value = before.type === "list" ? "[]" : before.value;
  return editKeys(file, content, [{ key, profile, value, type: before.type }]);
}

function listValues(entries: KeyEntry[]): string {
  return entries
    .map(({ profile, key, value }) => JSON.stringify([profile, key, value]))
    .sort()
    .join();
}

/** Puts a key's released lines in place of its lines in the draft, or where the draft has removed them. */
function restoreLines(released: string, before: KeyEntry, draft: string, now: KeyEntry | undefined): string {
  const split = (text: string) => text.split(/(?<=\n|\r(?!\n))/);
  const [old, lines] = [split(released), split(draft)];
  const own = old.slice(before.line - 1, before.endLine).join("");
  if (now) return lines.toSpliced(now.line - 1, now.endLine - now.line + 1, own).join("");
  const hunk = compare(old, lines).findLast(({ oldFrom }) => oldFrom < before.line);
  const position = hunk ? Math.min(hunk.newFrom + before.line - 1 - hunk.oldFrom, hunk.newTo) : 0;
  return lines.toSpliced(position, 0, own).join("");
}
