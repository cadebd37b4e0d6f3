// The server reads and edits flags, so that the console and the CLI mean the same by "off" and by a percentage.
import { filePath } from "../api/files";
import type { FlagDraftResponse } from "../api/generated";
import { call } from "../api/http";
import { ONCE, useReading, type Live } from "../api/live";
import type { Coordinate } from "../api/types";
import { fromContentBody, toContentBody, type Content } from "../text/content";
import type { FlagEdit } from "./model";

/** The last edit's response, which lets the list show its result without another request. */
let edited: { text: string; response: FlagDraftResponse } | undefined;

/** Returns the flags of a content. Nothing is stored. */
export function readFlags(file: Coordinate, content: Content, signal?: AbortSignal): Promise<FlagDraftResponse> {
  return call("POST", `${filePath(file)}/draft/flags`, { body: toContentBody(content), signal });
}

/** Returns a content after some edits. Nothing is stored. */
export async function editFlags(file: Coordinate, content: Content, edits: FlagEdit[]): Promise<Content> {
  const body = { ...toContentBody(content), edits };
  const response = await call<FlagDraftResponse>("POST", `${filePath(file)}/draft/flags`, { body });
  const result = fromContentBody(response);
  edited = { text: result.text, response };
  return result;
}

export function useFlags(file: Coordinate, content: Content): Live<FlagDraftResponse> {
  const live = useReading(content.text, (signal) => readFlags(file, content, signal), ONCE);
  return !live.value && edited?.text === content.text ? { ...live, value: edited.response } : live;
}
