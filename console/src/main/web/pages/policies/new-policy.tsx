import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { useEnvironment } from "../../api/estate";
import { NO_FILE, readCurrentRelease } from "../../api/files";
import { invalidInput } from "../../api/http";
import type { Policy } from "../../api/types";
import { useFiles } from "../../components/files";
import { at } from "../../components/here";
import { nameRules } from "../../components/new-file";
import { ReleaseDialog } from "../../release/release-dialog";
import { FormDialog, openDialog } from "../../ui/dialog";
import { Field, Select } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { t } from "../../i18n/words";

/** The server's presets, each with its usual key, its main setting and, for a numeric key, a range to start from. */
const PRESETS = {
  "connection-pool": {
    key: "spring.datasource.hikari.maximum-pool-size",
    setting: "maxWait",
    initial: "50ms",
    range: [4, 30],
  },
  "web-threads": { key: "server.tomcat.threads.max", setting: "maxWaiting", initial: 2, range: [50, 400] },
  executor: { key: "spring.task.execution.pool.core-size", setting: "maxWaiting", initial: 2, range: [2, 32] },
  "cache-size": { key: "cache.size", setting: "hitRatio", initial: "90%", range: [1_000, 100_000] },
  "flag-off": { key: "", setting: "errorRate", initial: "5%", range: undefined },
  "debug-logging": { key: "logging.level.root", setting: "errorsPerMinute", initial: 10, range: undefined },
} as const;

/** What the user had entered before the review. */
interface Entered {
  app: string;
  preset: keyof typeof PRESETS;
  mode: Policy["mode"];
  target: string;
  values: FormValues;
}

/** Writes a policy file from a preset, and shows it for review. */
export function NewPolicyDialog({ env, entered }: { env: string; entered?: Entered }) {
  const applications = useEnvironment(env)?.applications ?? [];
  const [app = applications[0] ?? "", setApp] = useState(entered?.app);
  const [preset, setPreset] = useState(entered?.preset ?? "connection-pool");
  const [mode, setMode] = useState(entered?.mode ?? "recommend");
  const files = (useFiles(env, app).value?.files ?? [])
    .filter(({ cluster, file }) => cluster === "default" && !file.endsWith(".policy"))
    .map(({ file }) => file);
  const [picked, setPicked] = useState(entered?.target ?? "");
  const target = files.includes(picked) ? picked : (files[0] ?? "");
  const { key, setting, initial, range } = PRESETS[preset];
  const numeric = typeof initial === "number";
  const recall = (name: string, usual: string | number) =>
    entered?.preset === preset ? entered.values.text(name) : usual;

  const review = async (values: FormValues) => {
    const name = values.text("name");
    const file = { environment: env, application: app, cluster: "default", file: `${name}.policy` };
    if (await readCurrentRelease(file)) throw invalidInput(t.alreadyExists(file.file));
    const spec = {
      preset,
      mode,
      file: target,
      key: values.text("key"),
      [setting]: numeric ? values.number("setting") : values.text("setting"),
      ...(range && { envelope: [values.number("min"), values.number("max")] }),
    };
    const text = `kind: TuningPolicy\nmetadata:\n${toYamlFields({ name, app })}spec:\n${toYamlFields(spec)}`;
    openDialog(
      <ReleaseDialog
        nextPage={at.policies(file.environment)}
        drafts={[{ file, base: NO_FILE, content: { text, encoding: "utf-8" } }]}
      />,
      <NewPolicyDialog env={env} entered={{ app, preset, mode, target, values }} />,
    );
  };
  return (
    <FormDialog title={t.newPolicy} action={t.review} blocked={!target && t.noFiles} onSubmit={review}>
      <Select label={t.goal} value={preset} onChange={setPreset} options={t.presets} />
      <div class="fields">
        <Select label={t.application} options={applications} value={app} onChange={setApp} />
        <Select label={t.file} options={files} value={target} onChange={setPicked} />
      </div>
      <Fragment key={preset}>
        <Field name="key" required class="code" label={t.key} initial={recall("key", key)} />
        <div class="fields">
          <Field
            name="setting"
            required
            type={numeric ? "number" : "text"}
            initial={recall("setting", initial)}
            label={t.presetSettings[setting]}
          />
          {range && (
            <>
              <Field name="min" required type="number" label={t.minimum} initial={recall("min", range[0])} />
              <Field name="max" required type="number" label={t.maximum} initial={recall("max", range[1])} />
            </>
          )}
        </div>
        <div class="fields">
          <Field name="name" {...nameRules()} label={t.name} initial={recall("name", preset)} />
          <Select label={t.mode} options={t.modes} value={mode} onChange={setMode} />
        </div>
      </Fragment>
    </FormDialog>
  );
}

/** A JSON value is valid YAML, so the user's text stays text. */
function toYamlFields(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => `  ${name}: ${JSON.stringify(value)}\n`)
    .join("");
}
