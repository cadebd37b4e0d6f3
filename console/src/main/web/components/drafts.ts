import { fileLabel, maskNewSecrets, type Version } from "../api/files";
import { currentUser } from "../api/rights";
import type { Coordinate } from "../api/types";
import { at, go } from "./here";
import { isSameContent, type Content } from "../text/content";
import { confirmAction } from "../ui/dialog";
import { Store, useStore } from "../state/store";
import { t } from "../i18n/words";

/** Unreleased content of a file. */
export interface Draft {
  file: Coordinate;
  content: Content;
  /** The release that the content was made from. */
  base: Version;
  /** The note of the write that this draft tries again. */
  note?: string;
  /** The change request that this draft revises. */
  change?: string;
  /** The canary rule whose values this draft edits. */
  rule?: string;
  /** The values of that rule that the content was made from. */
  ruleBase?: Version;
}

const PREFIX = "attune.draft ";

export const TYPING_PAUSE_MILLIS = 250;

/** The drafts of all users of this browser, by their storage key. */
const drafts = new Store(new Map<string, Draft>());
/** The drafts that only this tab has, by their storage key. */
const volatile = new Map<string, "checking" | "refused">();

const userPrefix = () => `${PREFIX}${JSON.stringify(currentUser.value?.name)} ${at.home}`;
const storageKey = (file: Coordinate) => userPrefix() + at.file(file).slice(at.home.length);

/** Loads the stored drafts, follows the edits of other tabs, and warns before a draft would be lost. */
export function watchDrafts(): void {
  Object.keys(localStorage).forEach(load);
  addEventListener("storage", ({ key }) => key && load(key));
  addEventListener("beforeunload", (event) => volatile.size > 0 && event.preventDefault());
}

function load(key: string): void {
  if (!key.startsWith(PREFIX) || volatile.has(key)) return;
  try {
    update(key, JSON.parse(localStorage.getItem(key) ?? "null") as Draft | null);
  } catch {
    // A corrupt entry must not keep the console from starting.
  }
}

function update(key: string, draft: Draft | null): void {
  const next = new Map(drafts.value);
  if (draft) next.set(key, draft);
  else next.delete(key);
  drafts.set(next);
}

/** Saves a draft, or discards it if it equals its base. */
export function saveDraft(draft: Draft): void {
  if (isSameContent(draft.content, draft.base) && !draft.change) return discardDraft(draft.file);
  const key = storageKey(draft.file);
  const isTyping = volatile.get(key) === "checking";
  volatile.set(key, "checking");
  update(key, draft);
  setTimeout(() => void storeUnlessSecret(key, draft), isTyping ? TYPING_PAUSE_MILLIS : 0);
}

/** Only the server knows which values are secrets, so the browser stores a draft after it has found none. */
async function storeUnlessSecret(key: string, draft: Draft): Promise<void> {
  const isCurrent = () => drafts.value.get(key) === draft;
  if (!isCurrent()) return;
  const isPublic = await maskNewSecrets(draft.file, draft.content).then(
    (masked) => !masked,
    () => false,
  );
  if (!isCurrent()) return;
  if (isPublic && tryStore(key, draft)) volatile.delete(key);
  else {
    volatile.set(key, "refused");
    // An earlier version may have the start of the secret, or its value before it became one.
    localStorage.removeItem(key);
  }
  update(key, draft);
}

function tryStore(key: string, draft: Draft): boolean {
  try {
    localStorage.setItem(key, JSON.stringify(draft));
    return true;
  } catch {
    return false;
  }
}

export function discardDraft(file: Coordinate): void {
  const key = storageKey(file);
  localStorage.removeItem(key);
  volatile.delete(key);
  update(key, null);
}

export function discardAllDrafts(): void {
  listDrafts().forEach((draft) => discardDraft(draft.file));
}

export function findDraft(file: Coordinate): Draft | undefined {
  return drafts.value.get(storageKey(file));
}

/** Returns whether a reload would lose the draft. */
export function isVolatile(file: Coordinate): boolean {
  return volatile.get(storageKey(file)) === "refused";
}

function listDrafts(): Draft[] {
  return [...drafts.value].filter(([key]) => key.startsWith(userPrefix())).map(([, draft]) => draft);
}

export function useDrafts(): Draft[] {
  useStore(drafts);
  return listDrafts();
}

/** Saves drafts and opens the first one. Asks before it replaces existing drafts. */
export function openDrafts(incoming: Draft[]): void {
  const open = () => {
    incoming.forEach(saveDraft);
    if (incoming[0]) go(at.file(incoming[0].file));
  };
  const replaced = incoming.filter(({ file }) => findDraft(file)).map(({ file }) => fileLabel(file));
  if (replaced.length === 0) return open();
  confirmAction({ action: t.replaceDraft, effect: t.draftIsLost(replaced.join(", ")), run: open });
}
