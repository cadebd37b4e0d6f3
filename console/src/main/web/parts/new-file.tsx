import { useState } from "preact/hooks";
import { useEnvironment } from "../api/estate";
import { fileLabel, readCurrentRelease, readVersion } from "../api/files";
import { invalidInput } from "../api/http";
import type { Coordinate, ListedFile } from "../api/types";
import type { Draft } from "../release/drafts";
import { ReleaseDialog } from "../release/release-dialog";
import { isSameContent, type Content } from "../text/content";
import { FormDialog, openDialog } from "../ui/dialog";
import { Field } from "../ui/fields";
import { FormValues } from "../ui/form";
import { t } from "../words/words";
import { useEnvironmentNames } from "./environment";
import { at, go } from "./here";
import { readUpload } from "./transfer";

/** The attributes of a field for a name. The server has the complete rules. */
export function nameRules() {
  return { required: true, pattern: "[!-~]+", maxLength: 128, title: t.nameHelp };
}

/** The fields `environment` and `application`. They point out a name that does not exist yet, which may be a typo. */
function ApplicationFields({ initial }: { initial: Partial<Coordinate> }) {
  const [env, setEnv] = useState(initial.environment ?? "");
  const [app, setApp] = useState(initial.application ?? "");
  const applications = useEnvironment(env)?.applications;
  return (
    <div class="fields">
      <Field
        name="environment"
        {...nameRules()}
        label={t.environment}
        suggestions={useEnvironmentNames()}
        value={env}
        onInput={(event) => setEnv(event.currentTarget.value)}
        help={env && !applications ? t.createsEnvironment : undefined}
      />
      <Field
        name="application"
        {...nameRules()}
        label={t.application}
        suggestions={applications}
        value={app}
        onInput={(event) => setApp(event.currentTarget.value)}
        help={app && !applications?.includes(app) ? t.createsApplication : undefined}
      />
    </div>
  );
}

function toCoordinate(values: FormValues, cluster: string, file: string): Coordinate {
  return { environment: values.text("environment"), application: values.text("application"), cluster, file };
}

/** Opens the editor for a file that does not exist yet. Its first release creates it. */
export function NewFileDialog({ title, initial }: { title: string; initial: Partial<Coordinate> }) {
  const submit = async (values: FormValues) => {
    const file = toCoordinate(values, values.text("cluster"), values.text("file"));
    if (await readCurrentRelease(file)) throw invalidInput(t.alreadyExists(fileLabel(file)));
    go(at.file(file));
  };
  return (
    <FormDialog title={title} action={t.openEditor} onSubmit={submit}>
      <ApplicationFields initial={initial} />
      <div class="fields">
        <Field
          name="file"
          {...nameRules()}
          label={t.file}
          initial={initial.file ?? "application.yaml"}
          help={t.suffixHelp}
        />
        <Field name="cluster" {...nameRules()} label={t.overlay} initial={initial.cluster ?? "default"} />
      </div>
    </FormDialog>
  );
}

async function toDraft(file: Coordinate, content: Content): Promise<Draft> {
  return { file, content, base: await readVersion(file, await readCurrentRelease(file)) };
}

function review(drafts: Draft[]): void {
  const changed = drafts.filter(({ base, content }) => base.release === 0 || !isSameContent(base, content));
  if (changed.length === 0) throw invalidInput(t.noDifferences);
  openDialog(<ReleaseDialog drafts={changed} />);
}

/** Reads local files, and shows them for review as one release. */
export function ImportDialog({ initial }: { initial: Partial<Coordinate> }) {
  const [picked, setPicked] = useState<File[]>([]);
  const submit = async (values: FormValues) =>
    review(
      await Promise.all(
        picked.map(async (file) => toDraft(toCoordinate(values, "default", file.name), await readUpload(file))),
      ),
    );
  return (
    <FormDialog title={t.importFiles} action={t.review} onSubmit={submit}>
      <ApplicationFields initial={initial} />
      <Field
        type="file"
        required
        multiple
        label={t.files}
        onChange={(event) => setPicked([...(event.currentTarget.files ?? [])])}
      />
    </FormDialog>
  );
}

/** Copies the files of an application to another name or environment, after a review. */
export function CloneDialog({ env, files }: { env: string; files: ListedFile[] }) {
  const submit = async (values: FormValues) =>
    review(
      await Promise.all(
        files.map(async (source) =>
          toDraft(toCoordinate(values, source.cluster, source.file), await readVersion(source, source.release)),
        ),
      ),
    );
  return (
    <FormDialog title={t.clone} action={t.review} onSubmit={submit}>
      <ApplicationFields initial={{ environment: env }} />
      <small>{t.cloneHelp}</small>
    </FormDialog>
  );
}
