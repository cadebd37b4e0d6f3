import type { CatalogRequest } from "../api/generated";
import { useState } from "preact/hooks";
import { api, invalidInput, read } from "../api/http";
import { ONCE, useReading } from "../api/live";
import { checkPermission } from "../api/rights";
import type { Coordinate } from "../api/types";
import { ApplicationFields, readDetails } from "../components/new-file";
import { ReleaseDialog } from "../release/release-dialog";
import { looksBinary } from "../text/content";
import { Snippet } from "../ui/card";
import { FormDialog, openDialog } from "../ui/dialog";
import { Checkbox, Field } from "../ui/fields";
import { FormValues } from "../ui/form";
import { ErrorNotice } from "../ui/shown";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";
import { exportPath, readArchive, readPickedFiles, type Archive, type ArchivedFile } from "./archive";
import { listImportCommands, type ForeignExport } from "./foreign-export";
import { planImport, runImport } from "./import-plan";
import { UnclonedRules } from "./rename";
import { fileLabel } from "../api/files";

/** The name under which the overlays of a file share their format. */
const sharedName = ({ application, file }: ArchivedFile) => (application ? `${application} / ${file}` : file);

/** Reads local files or a zip, and shows them for review as one release. */
export function ImportDialog({ initial }: { initial: Partial<Coordinate> }) {
  const [picked, setPicked] = useState<File[]>();
  const { value: archive, problem } = useReading(picked, () => readPickedFiles(picked ?? []), ONCE);
  const foreign = archive?.foreign;
  const applications = [...new Set(archive?.files.flatMap(({ application }) => application ?? []))];
  const notText = new Set(
    archive?.files
      .filter(({ content, settings }) => !settings?.format && (content.encoding === "bytes" || looksBinary(content)))
      .map(sharedName),
  );
  const submit = (values: FormValues) => {
    const binary = new Set(values.all("binary"));
    const files = archive!.files.map((file) =>
      binary.has(sharedName(file)) ? { ...file, settings: { ...file.settings, format: "binary" } } : file,
    );
    return reviewImport({ ...archive, files }, values, () => Promise.resolve(readDetails(values)));
  };
  return (
    <FormDialog
      title={t.importFiles}
      action={t.review}
      blocked={foreign ? t.foreignExport(foreign.system) : !archive && t.importHelp}
      onSubmit={submit}
    >
      <Field
        type="file"
        required
        multiple
        label={t.files}
        help={foreign ? undefined : archive && [t.fileCount(archive.files.length), ...applications].join(" · ")}
        onChange={(event) => setPicked([...(event.currentTarget.files ?? [])])}
      />
      {problem && <ErrorNotice problem={problem} />}
      {notText.size > 0 && (
        <fieldset class="stack tight">
          <legend>{t.storeAsBinary}</legend>
          {[...notText].map((name) => (
            <Checkbox key={name} name="binary" value={name}>
              {name}
            </Checkbox>
          ))}
          <small>{t.binaryHelp}</small>
        </fieldset>
      )}
      {foreign ? (
        <ImportCommands foreign={foreign} file={picked?.[0]?.name ?? ""} initialEnv={initial.environment} />
      ) : (
        <ApplicationFields
          initial={{ ...initial, application: initial.application ?? applications[0] }}
          environmentOnly={applications.length > 1}
        />
      )}
      {archive?.from && <Checkbox name="copySecrets">{t.copySecrets}</Checkbox>}
      {applications.length > 0 && <small>{t.cloneHelp}</small>}
    </FormDialog>
  );
}

/** Shows the CLI commands that import the export of another config server. */
function ImportCommands({
  foreign,
  file,
  initialEnv = "",
}: {
  foreign: ForeignExport;
  file: string;
  initialEnv?: string;
}) {
  const [env, setEnv] = useState(initialEnv);
  return (
    <>
      <Notice tone="warning">{t.foreignExport(foreign.system)}</Notice>
      <Field label={t.environment} value={env} onInput={(event) => setEnv(event.currentTarget.value)} />
      {listImportCommands(foreign, env.trim() || "ENV", file).map((command) => (
        <Snippet key={command} text={command} />
      ))}
      <small>{t.foreignExportHelp}</small>
    </>
  );
}

/** Copies an application, or without one the whole environment, after a review. */
export function CloneDialog({ env, app }: { env: string; app?: string }) {
  const submit = async (values: FormValues) => {
    const zip = await read<Uint8Array<ArrayBuffer>>(exportPath(env, app), { raw: true });
    await reviewImport({ ...(await readArchive(new Blob([zip]))), skipEnvironmentKeys: true }, values, async (name) => {
      const { owner, description } = app
        ? readDetails(values)
        : await read<CatalogRequest>(api`envs/${env}/apps/${name}`);
      return { owner, description };
    });
  };
  return (
    <FormDialog title={app ? t.clone : t.cloneEnvironment} action={t.review} onSubmit={submit}>
      {app && <UnclonedRules env={env} app={app} />}
      <ApplicationFields initial={{ environment: app && env }} environmentOnly={!app} />
      <Checkbox name="copySecrets">{t.copySecrets}</Checkbox>
      <small>{t.cloneHelp}</small>
    </FormDialog>
  );
}

/** Opens the release dialog. Nothing is created unless the user submits it. */
async function reviewImport(archive: Archive, values: FormValues, describe: (app: string) => Promise<CatalogRequest>) {
  if (archive.files.length === 0) throw invalidInput(t.noFiles);
  const env = values.text("environment");
  const forbidden = checkPermission({ environment: env }, "edit");
  if (forbidden) throw invalidInput(`${env}: ${forbidden}`);
  const files = archive.files.map((file) => moveTo(values.text("application") || file.application, file));
  const { drafts, refused } = await planImport(env, { ...archive, files, copySecrets: values.has("copySecrets") });
  const unset = drafts.flatMap(({ file, unsetSecrets = [] }) =>
    unsetSecrets.map((key) => `${fileLabel(file)}: ${key}`),
  );
  const warning =
    [refused.length > 0 && t.notCopied(refused.join(" · ")), unset.length > 0 && t.secretsToSet(unset.join(" · "))]
      .filter(Boolean)
      .join(" ") || undefined;
  if (drafts.length === 0) throw invalidInput(warning ?? t.noDifferences);
  openDialog(
    <ReleaseDialog
      drafts={drafts}
      withSetup={(release) => runImport(env, drafts, describe, release)}
      warning={warning}
    />,
  );
}

/** References to the application's own files follow its new name. */
function moveTo(application: string | undefined, file: ArchivedFile): ArchivedFile {
  if (!file.application || file.settings?.format === "binary") return { ...file, application };
  const text = file.content.text.replace(/(?<!\$)\$\{([^/{}]+)(\/[^{}#]+#)/g, (whole, owner: string, rest: string) =>
    owner === file.application ? `\${${application}${rest}` : whole,
  );
  return { ...file, application, content: { ...file.content, text } };
}
