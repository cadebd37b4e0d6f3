import { fileLabel, locate } from "../api/files";
import { api } from "../api/http";
import { useLive } from "../api/live";
import type { FileSummary } from "../api/names";
import { checkPermission } from "../api/rights";
import type { InstancePage } from "../api/types";
import { ConnectGuide } from "../components/connect";
import { at, go } from "../components/here";
import { nameRules } from "../components/new-file";
import { prefer } from "../state/preferences";
import { DEFAULT_PLAN } from "../release/plan";
import { startRollout, toFileEdit } from "../release/submit";
import { Button } from "../ui/button";
import { Card } from "../ui/card";
import { Field } from "../ui/fields";
import { Form, FormValues } from "../ui/form";
import { Page } from "../ui/page";
import { Shown } from "../ui/shown";
import { Pill } from "../ui/status";
import { t } from "../i18n/words";

/** Leads from an empty server to a file, a connected application and a first change. */
export function StartPage({ env }: { env: string }) {
  const listing = useLive<{ files: FileSummary[] }>(env ? api`envs/${env}/files` : undefined, { limit: 1 });
  const first = listing.value?.files[0];
  const file = first && locate(env, first);
  const connected =
    useLive<InstancePage>(file && api`envs/${env}/instances`, { app: file?.application, limit: 1 }, 2).value?.count ??
    0;
  const done = <Pill tone="done" label={t.done} />;
  const create = async (values: FormValues) => {
    const created = {
      environment: values.text("environment"),
      application: values.text("application"),
      cluster: "default",
      file: "application.yaml",
    };
    await startRollout(
      created.environment,
      [toFileEdit(created, 0, { text: values.all("text").join(""), encoding: "utf-8" })],
      "",
      DEFAULT_PLAN,
    );
    prefer({ environment: created.environment });
    go(at.start);
  };
  if (env && !listing.value)
    return (
      <Page title={t.getStarted}>
        <Shown of={listing}>{() => null}</Shown>
      </Page>
    );
  return (
    <Page title={t.getStarted}>
      <Card padded title={t.stepFile} extra={file && done}>
        {file ? (
          <a href={at.file(file)}>
            {env} / {fileLabel(file)}
          </a>
        ) : (
          <Form action={t.createFile} blocked={checkPermission({}, "edit", "release")} onSubmit={create}>
            <div class="fields">
              <Field name="environment" {...nameRules()} label={t.environment} initial={env || "dev"} />
              <Field name="application" {...nameRules()} label={t.application} initial="orders" />
            </div>
            <label class="field">
              <span>application.yaml</span>
              <textarea name="text" class="code" rows={3} spellcheck={false} defaultValue={"greeting: hello\n"} />
            </label>
          </Form>
        )}
      </Card>
      <Card
        padded={Boolean(file)}
        title={t.stepConnect}
        extra={
          file &&
          (connected > 0 ? (
            <Pill tone="done" label={t.instanceCount(connected)} />
          ) : (
            <Pill tone="active" label={t.waitingForInstance} />
          ))
        }
      >
        {file && <ConnectGuide env={env} app={file.application} />}
      </Card>
      <Card
        title={t.stepChange}
        extra={first && first.release > 1 && done}
        actions={file && <Button kind="primary" label={t.editNamed(file.file)} href={at.file(file)} />}
      />
    </Page>
  );
}
