import { useState } from "preact/hooks";

const NAME = "attune.seen";
const KEPT_MAX = 500;

/** Marks by what they are about, the oldest first; each holds for one text only. */
function marks(): Record<string, string> {
  try {
    return JSON.parse(localStorage.getItem(NAME) ?? "{}") as Record<string, string>;
  } catch {
    return {};
  }
}

/** Whether the reader has ticked off this text in this browser; another text clears the tick. */
export function useSeen(about: string, text: string): [boolean, (seen: boolean) => void] {
  const [, draw] = useState({});
  const print = fingerprint(text);
  const mark = (seen: boolean) => {
    const all = marks();
    delete all[about];
    if (seen) all[about] = print;
    localStorage.setItem(NAME, JSON.stringify(Object.fromEntries(Object.entries(all).slice(-KEPT_MAX))));
    draw({});
  };
  return [marks()[about] === print, mark];
}

/** Tells texts apart that people write; nobody gains anything by two that look the same. */
function fingerprint(text: string): string {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return `${text.length} ${hash}`;
}
