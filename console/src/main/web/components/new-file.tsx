import { useState } from "preact/hooks";
import { ensureApplications } from "../api/catalog";
import { useEnvironment } from "../api/estate";
import { NO_FILE, fileLabel, readCurrentRelease, readVersion } from "../api/files";
import { invalidInput } from "../api/http";
import { checkPermission } from "../api/rights";
import type { Coordinate } from "../api/types";
import { FormDialog } from "../ui/dialog";
import { Field } from "../ui/fields";
import { FormValues } from "../ui/form";
import { t } from "../i18n/words";
import { useEnvironmentNames } from "./environment";
import { at, go } from "./here";
import { openDrafts } from "./drafts";

/** The attributes of a field for a name. The server has the complete rules. */
export function nameRules() {
  return { required: true, pattern: "[!-~]+", maxLength: 128, title: t.nameHelp };
}

/** The fields `environment` and `application`. They point out a name that does not exist yet, which may be a typo. */
export function ApplicationFields({
  initial,
  environmentOnly,
}: {
  initial: Partial<Coordinate>;
  environmentOnly?: boolean;
}) {
  const [env, setEnv] = useState(initial.environment ?? "");
  const [app = initial.application ?? "", setApp] = useState<string>();
  const applications = useEnvironment(env)?.applications;
  const isNew = app !== "" && !applications?.includes(app);
  return (
    <>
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
        {!environmentOnly && (
          <Field
            name="application"
            {...nameRules()}
            label={t.application}
            suggestions={applications}
            value={app}
            onInput={(event) => setApp(event.currentTarget.value)}
            help={isNew ? t.createsApplication : undefined}
          />
        )}
      </div>
      {!environmentOnly && (isNew || app === "") && !checkPermission({ environment: env }, "admin") && (
        <div class="fields">
          <Field name="owner" label={t.owner} placeholder={t.optional} />
          <Field name="description" label={t.description} placeholder={t.optional} />
        </div>
      )}
    </>
  );
}

export function readDetails(values: FormValues) {
  return { owner: values.text("owner"), description: values.text("description") };
}

function toCoordinate(values: FormValues, cluster: string, file: string): Coordinate {
  return { environment: values.text("environment"), application: values.text("application"), cluster, file };
}

/** Opens the editor for a file that does not exist yet. Its first release creates it. */
export function NewFileDialog({ title, initial }: { title: string; initial: Partial<Coordinate> }) {
  const submit = async (values: FormValues) => {
    const file = toCoordinate(values, values.text("cluster"), values.text("file"));
    if (await readCurrentRelease(file)) throw invalidInput(t.alreadyExists(fileLabel(file)));
    await ensureApplications(file.environment, [file.application], () => readDetails(values));
    // An overlay replaces the whole default file for its instances.
    const defaults = { ...file, cluster: "default" };
    const { release, ...content } = await readVersion(
      defaults,
      file.cluster === "default" ? 0 : await readCurrentRelease(defaults),
    );
    if (release > 0) openDrafts([{ file, base: NO_FILE, content }]);
    else go(at.file(file));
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
        <Field
          name="cluster"
          {...nameRules()}
          label={t.overlay}
          initial={initial.cluster ?? "default"}
          help={t.overlayReplaces}
        />
      </div>
    </FormDialog>
  );
}
