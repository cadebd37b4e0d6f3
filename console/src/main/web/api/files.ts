import type { MaskedDraft } from "./generated";
import { useMemo } from "preact/hooks";
import { decodeContent, encodeContent, fromContentBody, toContentBody, type Content } from "../text/content";
import { t } from "../i18n/words";
import { Problem, api, call, read, readIfExists } from "./http";
import { useReading, type Live } from "./live";
import type { Coordinate, FileView, ListedFile } from "./types";
import { checkPermission, currentUser, type Caller } from "./rights";

/** A release and its content. Release 0 means that the file does not exist. */
export interface Version extends Content {
  release: number;
}

export const FILE_BYTES_MAX = 2 * 1024 * 1024;

export const NO_FILE: Version = { release: 0, text: "", encoding: "utf-8" };

/** A key as the server parsed it. The position is that of its value, counted from 1. */
export interface KeyEntry {
  key: string;
  value: string;
  type: string;
  secret: boolean;
  unset?: boolean;
  comment: string;
  profile: string;
  line: number;
  column: number;
  endLine: number;
  endColumn: number;
}

export interface ParsedKeys {
  format: string;
  keys: KeyEntry[];
}

export interface KeyEdit {
  key: string;
  profile?: string;
  value?: string;
  type?: string;
  remove?: boolean;
}

/** Writes a file name with folders as one segment of a path. */
export function toSegment(name: string): string {
  return name.replaceAll("/", "~");
}

export function filePath({ environment, application, file }: Coordinate): string {
  return api`envs/${environment}/apps/${application}/files/${toSegment(file)}`;
}

/** Returns only the address of a file that the API listed with other fields. */
export function locate(
  environment: string,
  { application, cluster, file }: Omit<Coordinate, "environment">,
): Coordinate {
  return { environment, application, cluster, file };
}

export function fileLabel({ application, cluster, file }: Omit<Coordinate, "environment">): string {
  return [application, ...(cluster === "default" ? [] : [cluster]), file].join(" / ");
}

/** Names a few files, and only counts more. */
export function describeFiles(files: Omit<Coordinate, "environment">[]): string {
  return files.length > 2 ? t.fileCount(files.length) : files.map(fileLabel).join(", ");
}

export async function readVersion(file: Coordinate, release: number, signal?: AbortSignal): Promise<Version> {
  if (release === 0) return NO_FILE;
  const bytes = await read<Uint8Array>(filePath(file), {
    query: { cluster: file.cluster, release },
    raw: true,
    signal,
  });
  return { ...decodeContent(bytes), release };
}

/** Returns the number of the current release, or 0 if the file does not exist. */
export async function readCurrentRelease(file: Coordinate, signal?: AbortSignal): Promise<number> {
  const query = { cluster: file.cluster, brief: true };
  return (await readIfExists<FileView>(filePath(file), { query, signal }))?.release ?? 0;
}

/** Returns the current files of these applications, with one request for each distinct name. */
export async function listCurrentFiles(
  env: string,
  applications: string[],
  signal?: AbortSignal,
): Promise<ListedFile[]> {
  const lists = [...new Set(applications)].map((app) =>
    readIfExists<{ files: ListedFile[] }>(api`envs/${env}/apps/${app}/files`, { signal }),
  );
  return (await Promise.all(lists)).flatMap((list) => list?.files ?? []);
}

/** Polls the number of the current release, and downloads the content only when that number changes. */
export function useCurrentVersion(file: Coordinate): Live<Version> {
  const address = `${filePath(file)} ${file.cluster}`;
  const cache = useMemo(() => ({ version: NO_FILE }), [address]);
  return useReading(address, async (signal) => {
    const release = await readCurrentRelease(file, signal);
    if (release === 0) {
      // The server hides a file that the user may not read, so that it looks deleted.
      if (cache.version.release > 0) currentUser.set(await call<Caller>("GET", api`whoami`));
      const missing = checkPermission(file, "read");
      if (missing) throw new Problem(403, "PERMISSION_DENIED", missing);
    }
    if (release !== cache.version.release) cache.version = await readVersion(file, release, signal);
    return cache.version;
  });
}

export function parseKeys(file: Coordinate, content: Content, signal?: AbortSignal): Promise<ParsedKeys> {
  return call("POST", `${filePath(file)}/draft/keys`, {
    query: { cluster: file.cluster },
    body: toContentBody(content),
    signal,
  });
}

/** Returns the content without the plaintext that its release would encrypt, only to be shown; `undefined` if it has none. */
export async function maskNewSecrets(
  file: Coordinate,
  content: Content,
  signal?: AbortSignal,
): Promise<Content | undefined> {
  const options = { query: { cluster: file.cluster }, body: encodeContent(content), signal };
  const { text } = await call<MaskedDraft>("POST", `${filePath(file)}/draft/masked`, options);
  return text === undefined ? undefined : { ...content, text };
}

/** Has the server edit content by key. Nothing is stored. */
export async function editKeys(file: Coordinate, content: Content, edits: KeyEdit[]): Promise<Content> {
  const body = { ...toContentBody(content), edits };
  return fromContentBody(
    await call("POST", `${filePath(file)}/draft/edit`, { query: { cluster: file.cluster }, body }),
  );
}
