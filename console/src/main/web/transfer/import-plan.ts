import type { CatalogRequest, DryRunRequest, DryRunResponse, ImportCheckResponse } from "../api/generated";
import { ensureApplications, needsCreation } from "../api/catalog";
import { fileLabel, filePath, listCurrentFiles, locate, readCurrentRelease, readVersion } from "../api/files";
import { api, call, toProblem } from "../api/http";
import { readAgain } from "../api/live";
import type { FileSettings } from "../api/types";
import type { Draft } from "../components/drafts";
import { fromContentBody, toBase64 } from "../text/content";
import { localize } from "../i18n/server";
import type { Archive } from "./archive";

const FILES_PER_CHECK = 100;

interface ImportedDraft extends Draft {
  /** The secrets that are left empty. */
  unsetSecrets?: string[];
  /** Present for a new file that brings its own settings. */
  settings?: { before: FileSettings; after: FileSettings };
}

/** The files that an import releases, and a sentence for each file that it leaves out. */
interface ImportPlan {
  drafts: ImportedDraft[];
  refused: string[];
}

/** Compares the files with the environment and validates them together. Stores nothing. */
export async function planImport(env: string, archive: Archive): Promise<ImportPlan> {
  const { files } = archive;
  const current = await listCurrentFiles(
    env,
    files.flatMap(({ application }) => application ?? []),
  );
  // The overlays of a file share its settings, which a new overlay must not replace.
  const existing = new Set(current.map(filePath));
  const results: (ImportedDraft | string)[] = [];
  for (let i = 0; i < files.length; i += FILES_PER_CHECK)
    results.push(...(await toDrafts(env, archive, files.slice(i, i + FILES_PER_CHECK), existing)));
  const plan = await dryRun(
    env,
    results.filter((result) => typeof result !== "string"),
  );
  return { ...plan, refused: [...results.filter((result) => typeof result === "string"), ...plan.refused] };
}

const hasProfiles = (file: string) => /\.(properties|xml|ya?ml|json)$/i.test(file);

/** A profile's file, such as app-eu.yaml, also has the environment-specific keys of app.yaml. */
function listEnvironmentKeys(all: Archive["files"], application: string | undefined, name: string): string[] {
  const keys = all
    .filter((each) => each.application === application)
    .filter(
      ({ file }) =>
        file === name || (hasProfiles(name) && hasProfiles(file) && name.startsWith(file.replace(/\.\w+$/, "-"))),
    )
    .flatMap(({ settings }) => settings?.environmentKeys ?? []);
  return [...new Set(keys)];
}

/** Returns a draft for each file that differs, or why it is refused. The server encrypts the secrets for the target. */
async function toDrafts(
  env: string,
  { from, files: all, copySecrets, skipEnvironmentKeys }: Archive,
  files: Archive["files"],
  existing: Set<string>,
): Promise<(ImportedDraft | string)[]> {
  const body = {
    from,
    omitSecrets: !copySecrets,
    files: files.map(({ application, cluster, file, content, settings }) => ({
      environmentKeys: skipEnvironmentKeys ? listEnvironmentKeys(all, application, file) : undefined,
      application,
      cluster,
      file,
      base64: toBase64(content),
      format: existing.has(filePath(locate(env, { application: application ?? "", cluster, file })))
        ? undefined
        : settings?.format,
    })),
  };
  const checked = await call<ImportCheckResponse>("POST", api`envs/${env}/import/check`, { body });
  const drafts = checked.files.map(
    async ({ state, problem, base, base64, unsetSecrets, settings: before, ...name }, i) => {
      const { content, settings: own } = files[i]!;
      const file = locate(env, name);
      const settings = own && !existing.has(filePath(file)) ? { before, after: { ...before, ...own } } : undefined;
      if (problem) return [`${fileLabel(file)}: ${localize(problem)}`];
      if (state === "same") return [];
      return [
        {
          file,
          settings,
          unsetSecrets,
          base: await readVersion(file, base),
          content: base64 ? fromContentBody({ base64 }) : content,
        },
      ];
    },
  );
  return (await Promise.all(drafts)).flat();
}

/** Leaves out the drafts that the release would refuse, for example because of a reference to a missing file. */
async function dryRun(env: string, drafts: ImportedDraft[]): Promise<ImportPlan> {
  if (drafts.length === 0) return { drafts, refused: [] };
  const byPath = new Map(drafts.map((draft) => [toPath(draft), draft]));
  const change = drafts.map((draft) => ({
    path: toPath(draft),
    base64: toBase64(draft.content),
    settings: draft.settings?.after,
  }));
  const body: DryRunRequest = { release: false, changes: [change] };
  const { problems } = await call<DryRunResponse>("POST", api`envs/${env}/sources/console/dry-run`, { body }).catch(
    (failure: unknown) => {
      // In Base64, the largest imports exceed the limit of a request. The release validates them.
      if (toProblem(failure).code !== "TOO_LARGE") throw failure;
      return { problems: [] };
    },
  );
  // A strict environment validates no file of an application until the release has created that application.
  const applications = problems.map(({ path }) => byPath.get(path)!.file.application);
  if (await needsCreation(env, applications)) return { drafts, refused: [] };
  const refused = problems.map(({ path, problem }) => `${fileLabel(byPath.get(path)!.file)}: ${localize(problem)}`);
  for (const { path } of problems) byPath.delete(path);
  return { drafts: [...byPath.values()], refused };
}

function toPath({ file }: Draft): string {
  return `${file.application}/${file.cluster}/${file.file}`;
}

/** Creates the applications and file settings that the drafts need, then releases. A refusal removes them again. */
export async function runImport<T>(
  env: string,
  drafts: ImportedDraft[],
  describe: (app: string) => Promise<CatalogRequest>,
  release: () => Promise<T>,
): Promise<T> {
  const undoSteps: (() => Promise<unknown>)[] = [];
  try {
    const applications = [...new Set(drafts.map(({ file }) => file.application))];
    await ensureApplications(env, applications, describe, (path) => undoSteps.push(() => call("DELETE", path)));
    for (const { file, settings } of drafts) {
      if (!settings) continue;
      const store = (body: FileSettings) => call("PUT", `${filePath(file)}/settings`, { body });
      await store(settings.after);
      undoSteps.push(async () => {
        // Somebody else may have released the file meanwhile.
        if ((await readCurrentRelease(file)) === 0)
          await store({ format: "", environmentKeys: [], ...settings.before });
      });
    }
    return await release();
  } catch (failure) {
    const { code, status } = toProblem(failure);
    const mayHaveStarted = code === "OUTCOME_UNKNOWN" || status >= 500;
    // The server refuses to delete a name that has files. The user needs to see the first failure, not that one.
    if (!mayHaveStarted) for (const undo of undoSteps.reverse()) await undo().catch(() => undefined);
    readAgain();
    throw failure;
  }
}
