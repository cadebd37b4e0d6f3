import { api, invalidInput, withQuery } from "../api/http";
import type { Coordinate, FileSettings } from "../api/types";
import { readUpload } from "../components/transfer";
import { decodeContent, type Content } from "../text/content";
import { t } from "../i18n/words";
import { findForeignExport, type ForeignExport } from "./foreign-export";

const MANIFEST = "attune.json";

/** A file to import. Only an export names its application and its settings. */
export interface ArchivedFile {
  application?: string;
  cluster: string;
  file: string;
  content: Content;
  settings?: Partial<FileSettings>;
}

export interface Archive {
  /** The environment that the secrets are encrypted for, if it is known. */
  from?: string;
  /** Whether secrets of another environment keep their values. */
  copySecrets?: boolean;
  /** Whether environment-specific keys are left out, as for a clone in another environment. */
  skipEnvironmentKeys?: boolean;
  /** Present, without any files, for an export that only the CLI converts. */
  foreign?: ForeignExport;
  files: ArchivedFile[];
}

interface Manifest {
  environment?: string;
  files?: (FileSettings & Pick<Coordinate, "application" | "file">)[];
}

/** Reads an export, whose paths are `application/overlay/file`, or any other zip of one application's files. */
export async function readArchive(zip: Blob): Promise<Archive> {
  const { unzip } = await import("./zip");
  let entries = (await unzip(zip)).map(([path, bytes]) => ({ path: path.split("/"), content: decodeContent(bytes) }));
  const foreign = findForeignExport(entries.map(({ path }) => path));
  if (foreign) return { foreign, files: [] };
  const isManifest = ({ path }: { path: string[] }) => path.join("/") === MANIFEST;
  const isExport = () =>
    entries.every((entry) => isManifest(entry) || entry.path.length >= 3) &&
    entries.some((entry) => isManifest(entry) || entry.path[1] === "default");
  // Compressing a folder puts its name before every path.
  if (!isExport() && entries.every(({ path }) => path.length > 1 && path[0] === entries[0]!.path[0]))
    entries = entries.map(({ path, content }) => ({ path: path.slice(1), content }));
  if (!isExport())
    return { files: entries.map(({ path, content }) => ({ cluster: "default", file: path.join("/"), content })) };

  const manifest = JSON.parse(entries.find(isManifest)?.content.text ?? "{}") as Manifest;
  const settings = new Map(manifest.files?.map(({ application, file, ...own }) => [`${application}/${file}`, own]));
  const files = entries
    .filter((entry) => !isManifest(entry))
    .map(({ path: [application, cluster = "", ...name], content }) => {
      const file = name.join("/");
      return { application, cluster, file, content, settings: settings.get(`${application}/${file}`) };
    });
  return { from: manifest.environment, files };
}

/** Reads one zip, or several plain files. */
export async function readPickedFiles(picked: File[]): Promise<Archive> {
  const zip = picked.find(({ name }) => /\.zip$/i.test(name));
  if (zip && picked.length > 1) throw invalidInput(t.importHelp);
  if (zip) return readArchive(zip);
  return {
    files: await Promise.all(
      picked.map(async (file) => ({ cluster: "default", file: file.name, content: await readUpload(file) })),
    ),
  };
}

export function exportPath(env: string, app?: string): string {
  return withQuery(api`envs/${env}/export`, { app, settings: true });
}
