import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { FILE_BYTES_MAX, filePath, type Version } from "../api/files";
import { call, invalidInput } from "../api/http";
import { ONCE, useReading, type Live } from "../api/live";
import type { Check, Coordinate } from "../api/types";
import { encodeContent, isSameContent, type Content } from "../text/content";
import { t } from "../i18n/words";
import { TYPING_PAUSE_MILLIS, discardDraft, findDraft, saveDraft, useDrafts, type Draft } from "../components/drafts";

/** The editing state of one open file. */
export interface Editing {
  /** The saved draft, or else the current release. */
  draft: Draft;
  current: Version;
  changed: boolean;
  setText: (text: string) => void;
  /** Keeps the shown release as the base of the next edit, until the returned function is called. */
  hold: () => () => void;
  /** Applies an edit after those that are still in progress. */
  apply: (edit: (content: Content) => Promise<Content>) => Promise<void>;
  /** Waits for the edits in progress, and returns whether the last one succeeded. */
  settle: () => Promise<boolean>;
}

export function useEditing(file: Coordinate, current: Version): Editing {
  useDrafts();
  const saved = findDraft(file);
  const [holders, setHolders] = useState(0);
  const shown = useRef(current);
  if (holders === 0) shown.current = current;
  const unchanged = useMemo<Draft>(() => ({ file, content: shown.current, base: shown.current }), [shown.current]);
  const draft = saved ?? unchanged;
  const queue = useRef<Promise<boolean>>();

  useEffect(() => {
    if (saved && !saved.change && isSameContent(saved.content, current)) discardDraft(file);
  }, [current]);

  const apply: Editing["apply"] = (edit) => {
    const done = Promise.resolve(queue.current).then(async () => {
      const before = findDraft(file);
      const content = await edit((before ?? unchanged).content);
      if (findDraft(file) !== before) throw invalidInput(t.draftChanged);
      saveDraft({ ...(before ?? unchanged), content });
    });
    const settled = (queue.current = done.then(
      () => true,
      () => false,
    ));
    void settled.then(() => {
      if (queue.current === settled) queue.current = undefined;
    });
    return done;
  };
  return {
    draft,
    current,
    changed: saved !== undefined,
    hold: () => {
      setHolders((count) => count + 1);
      return () => setHolders((count) => count - 1);
    },
    apply,
    setText: (text) => saveDraft({ ...draft, content: { encoding: draft.content.encoding, text } }),
    settle: () => queue.current ?? Promise.resolve(true),
  };
}

/** Delays a request, and fails if further typing has replaced it meanwhile. */
export async function awaitTypingPause(signal: AbortSignal): Promise<void> {
  await new Promise((resume) => setTimeout(resume, TYPING_PAUSE_MILLIS));
  signal.throwIfAborted();
}

/** Asks the server what releasing a draft would do. */
export async function checkDraft({ file, content, base }: Draft, signal: AbortSignal, missed?: true): Promise<Check> {
  const body = encodeContent(content);
  if (body.length > FILE_BYTES_MAX) throw invalidInput(t.tooLarge(file.file));
  return call("POST", `${filePath(file)}/check`, {
    body,
    query: { cluster: file.cluster, base: base.release || undefined, missed },
    signal,
  });
}

/** Checks the draft whenever the user pauses. There is no value until the latest content has been checked. */
export function useCheck({ draft, changed }: Editing): Live<Check> {
  return useReading(
    changed ? draft : undefined,
    async (signal) => {
      await awaitTypingPause(signal);
      return checkDraft(draft, signal);
    },
    ONCE,
  );
}
