import { api, invalidInput, read } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { EnvironmentSettings, RuleList } from "../../api/types";
import { EnvironmentName } from "../../components/environment";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Checkbox, Field } from "../../ui/fields";
import { Form, FormValues } from "../../ui/form";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { fully, parseLocalTime, zoneName } from "../../ui/time";
import { showToast } from "../../ui/toast";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";

type Freeze = EnvironmentSettings["freezes"][number];

/** The server omits the default. */
const BAKE_SECONDS = 300;

/** The approvals, retention, protection, bake time and freeze windows of an environment. */
export function SettingsPage({ env }: { env: string }) {
  const path = api`envs/${env}/settings`;
  const settings = useLive<EnvironmentSettings>(path, {}, 60);
  const blocked = checkPermission({ environment: env, application: "*", file: "*" }, "admin");
  // The route replaces all settings, so each change starts from the stored ones.
  const update = async (change: (stored: EnvironmentSettings) => Partial<EnvironmentSettings>) => {
    const stored = await read<EnvironmentSettings>(path);
    await mutate("PUT", path, { body: { ...stored, ...change(stored) } });
    showToast(t.saved);
  };
  const save = (values: FormValues) =>
    update(() => ({
      approvals: values.number("approvals"),
      applicationApprovals: Object.fromEntries(values.list("applicationApprovals").map(parseRule)),
      keepReleases: values.number("keepReleases"),
      keepDays: values.number("keepDays"),
    }));
  // The protection undoes writes anyway, and the stored choice applies again when it ends.
  const saveBake = (values: FormValues) =>
    update(({ protect }) => ({
      bakeSeconds: values.number("bakeSeconds"),
      ...(protect ? {} : { bakeUndo: values.has("bakeUndo") }),
    }));
  const saveProtection = (values: FormValues) =>
    update(() => ({ protect: values.has("protect"), untestedKeys: parseUntestedKeys(values.list("untestedKeys")) }));
  const add = (freeze: Freeze) => update(({ freezes }) => ({ freezes: [...freezes, freeze] }));
  const remove = (freeze: Freeze) =>
    confirmAction({
      action: t.remove,
      effect: t.removeFreezeEffect,
      run: () =>
        update(({ freezes }) => ({
          freezes: freezes.filter((other) => JSON.stringify(other) !== JSON.stringify(freeze)),
        })),
    });
  const count = { type: "number", min: 0, required: true };
  return (
    <Page title={t.environmentSettings} status={<EnvironmentName name={env} />}>
      <Shown of={settings}>
        {({
          approvals,
          applicationApprovals = {},
          keepReleases,
          keepDays,
          bakeSeconds = BAKE_SECONDS,
          bakeUndo,
          protect,
          untestedKeys = {},
          freezes,
        }) => (
          <>
            <Card padded title={t.approvalsAndRetention}>
              <Form action={t.save} blocked={blocked} onSubmit={save}>
                <div class="fields">
                  <Field name="approvals" {...count} label={t.approvals} initial={approvals} help={t.approvalsHelp} />
                  <Field
                    name="applicationApprovals"
                    label={t.applicationApprovals}
                    initial={Object.entries(applicationApprovals)
                      .map((rule) => rule.join("="))
                      .join(", ")}
                    help={t.applicationApprovalsHelp}
                  />
                  <Field
                    name="keepReleases"
                    {...count}
                    label={t.keepReleases}
                    initial={keepReleases}
                    help={t.keepHelp}
                  />
                  <Field name="keepDays" {...count} label={t.keepDays} initial={keepDays} help={t.keepHelp} />
                </div>
              </Form>
            </Card>
            <Card padded title={t.protection}>
              <Form action={t.save} blocked={blocked} onSubmit={saveProtection}>
                <Checkbox name="protect" defaultChecked={protect}>
                  {t.protectEnvironment}
                </Checkbox>
                <Field
                  name="untestedKeys"
                  label={t.untestedKeys}
                  initial={formatUntestedKeys(untestedKeys)}
                  help={t.untestedKeysHelp}
                />
              </Form>
              {protect && <ProtectedApplications env={env} />}
            </Card>
            <Card padded title={t.bakeTime}>
              <Form action={t.save} blocked={blocked} onSubmit={saveBake}>
                <Field
                  name="bakeSeconds"
                  {...count}
                  label={t.bakeSeconds}
                  initial={bakeSeconds}
                  help={t.bakeSecondsHelp}
                />
                <Checkbox
                  key={String(protect)}
                  name="bakeUndo"
                  defaultChecked={protect === true || bakeUndo}
                  disabled={protect}
                >
                  {protect ? t.protectionUndoes : t.bakeUndo}
                </Checkbox>
              </Form>
            </Card>
            <Card
              title={t.freezes}
              actions={
                <Button
                  icon="add"
                  label={t.addFreeze}
                  blocked={blocked}
                  onClick={() => openDialog(<FreezeDialog add={add} />)}
                />
              }
            >
              <Table
                rows={freezes}
                empty={t.noFreezes}
                columns={[
                  { title: t.reason, kind: "text", cell: ({ reason }) => reason },
                  { title: t.startTime, cell: ({ from }) => fully(new Date(from)) },
                  { title: t.endTime, cell: ({ to }) => fully(new Date(to)) },
                  {
                    kind: "actions",
                    cell: (freeze) => (
                      <Button kind="danger" label={t.remove} blocked={blocked} onClick={() => remove(freeze)} />
                    ),
                  },
                ]}
              />
            </Card>
          </>
        )}
      </Shown>
    </Page>
  );
}

/** Lists what the protection gives each application, as `attune environment protect` does. */
function ProtectedApplications({ env }: { env: string }) {
  const list = useLive<RuleList>(api`envs/${env}/rules`, {}, 60);
  return (
    <Shown of={list}>
      {({ rules }) => (
        <Table
          rows={rules.filter(({ kind, application }) => kind === "protection" && application !== "")}
          empty={t.noProtectedApplications}
          columns={[
            { title: t.application, cell: ({ application }) => application },
            { title: t.protectionGets, kind: "text", cell: describeProtection },
          ]}
        />
      )}
    </Shown>
  );
}

function describeProtection({ matches, coverage }: RuleList["rules"][number]) {
  return (matches ? "" : t.protectionGetsNothing) + localize(coverage);
}

function formatUntestedKeys(patterns: Record<string, string[]>): string {
  return Object.entries(patterns)
    .flatMap(([application, keys]) => keys.map((key) => (application === "*" ? key : `${application}=${key}`)))
    .join(", ");
}

function parseUntestedKeys(items: string[]): Record<string, string[]> {
  const patterns = new Map<string, string[]>();
  for (const item of items) {
    const [, application = "*", key = item] = /^([^=[\s]+)\s*=\s*(.*)$/.exec(item) ?? [];
    patterns.set(application, [...(patterns.get(application) ?? []), key]);
  }
  return Object.fromEntries(patterns);
}

function parseRule(rule: string): [string, number] {
  const [, application, count] = /^(\S+?)\s*=\s*(\d+)$/.exec(rule) ?? [];
  if (!application) throw invalidInput(t.applicationApprovalsHelp);
  return [application, Number(count)];
}

function FreezeDialog({ add }: { add: (freeze: Freeze) => Promise<void> }) {
  return (
    <FormDialog
      title={t.addFreeze}
      action={t.save}
      onSubmit={(values) =>
        add({
          from: parseLocalTime(values.text("from")),
          to: parseLocalTime(values.text("to")),
          reason: values.text("reason"),
        })
      }
    >
      <div class="fields">
        <Field name="from" required type="datetime-local" label={t.startTime} help={zoneName()} />
        <Field name="to" required type="datetime-local" label={t.endTime} help={zoneName()} />
      </div>
      <Field name="reason" label={t.reason} />
    </FormDialog>
  );
}
