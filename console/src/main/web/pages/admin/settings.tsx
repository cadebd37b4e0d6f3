import { api, invalidInput } from "../../api/http";
import { useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { EnvironmentSettings, RuleList } from "../../api/types";
import { EnvironmentName } from "../../components/environment";
import { SettingsForm, updateSettings } from "../../components/settings-form";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Checkbox, Field } from "../../ui/fields";
import type { FormValues } from "../../ui/form";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { fully, parseLocalTime, useNow, zoneName } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { Pill } from "../../ui/status";

type Freeze = EnvironmentSettings["freezes"][number];
type Guard = NonNullable<EnvironmentSettings["guards"]>[number];

/** The server omits these values. */
const DEFAULTS = { bakeSeconds: 300 };

const COUNT = { type: "number", min: 0, required: true };

/** The approvals, retention, protection, bake time and freeze windows of an environment. */
export function SettingsPage({ env }: { env: string }) {
  const path = api`envs/${env}/settings`;
  const settings = useLive<EnvironmentSettings>(path, {}, 60);
  const blocked = checkPermission({ environment: env }, "admin");
  const changeFreezes = (change: (freezes: Freeze[]) => Freeze[]) =>
    updateSettings<EnvironmentSettings>(path, (current) => ({ ...current, freezes: change(current.freezes) }));
  const add = (freeze: Freeze) => changeFreezes((freezes) => [...freezes, freeze]);
  const remove = (freeze: Freeze) =>
    confirmAction({
      action: t.remove,
      effect: t.removeFreezeEffect,
      run: () =>
        changeFreezes((freezes) => freezes.filter((other) => JSON.stringify(other) !== JSON.stringify(freeze))),
    });
  return (
    <Page title={t.environmentSettings} status={<EnvironmentName name={env} />}>
      <Shown of={settings}>
        {(stored) => (
          <>
            <Card padded title={t.approvalsAndRetention}>
              <ApprovalsForm {...{ path, stored, blocked }} />
            </Card>
            <Card padded title={t.protection}>
              <ProtectionForm {...{ path, stored, blocked }} />
              {stored.protect && <ProtectedApplications env={env} />}
            </Card>
            {stored.guards && (
              <Card title={t.protectionGuards}>
                <GuardTable {...{ path, stored, blocked }} />
              </Card>
            )}
            <Card padded title={t.bakeTime}>
              <BakeForm {...{ path, stored, blocked }} />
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
                rows={stored.freezes}
                empty={t.noFreezes}
                columns={[
                  { title: t.reason, kind: "text", cell: ({ reason }) => reason },
                  { title: t.status, cell: (freeze) => <FreezeStatus {...freeze} /> },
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

interface FormProps {
  path: string;
  stored: EnvironmentSettings;
  blocked: string | undefined;
}

function ApprovalsForm(form: FormProps) {
  const read = (values: FormValues) => ({
    approvals: values.number("approvals"),
    applicationApprovals: Object.fromEntries(values.list("applicationApprovals").map(parseRule)),
    keepReleases: values.number("keepReleases"),
    keepDays: values.number("keepDays"),
  });
  return (
    <SettingsForm<EnvironmentSettings> {...form} read={read}>
      {({ approvals, applicationApprovals = {}, keepReleases, keepDays }) => (
        <div class="fields">
          <Field name="approvals" {...COUNT} label={t.approvals} initial={approvals} help={t.approvalsHelp} />
          <Field
            name="applicationApprovals"
            label={t.applicationApprovals}
            initial={Object.entries(applicationApprovals)
              .map((rule) => rule.join("="))
              .join(", ")}
            help={t.applicationApprovalsHelp}
          />
          <Field name="keepReleases" {...COUNT} label={t.keepReleases} initial={keepReleases} help={t.keepHelp} />
          <Field name="keepDays" {...COUNT} label={t.keepDays} initial={keepDays} help={t.keepHelp} />
        </div>
      )}
    </SettingsForm>
  );
}

function ProtectionForm(form: FormProps) {
  const read = (values: FormValues) => ({
    protect: values.has("protect"),
    untestedKeys: parseUntestedKeys(values.list("untestedKeys")),
  });
  return (
    <SettingsForm<EnvironmentSettings>
      {...form}
      read={read}
      show={{ untestedKeys: (keys) => formatUntestedKeys(keys) || t.emptyValue }}
    >
      {({ protect, untestedKeys }) => (
        <>
          <Checkbox name="protect" defaultChecked={protect === true}>
            {t.protect}
          </Checkbox>
          <Field
            name="untestedKeys"
            label={t.untestedKeys}
            initial={formatUntestedKeys(untestedKeys)}
            help={t.untestedKeysHelp}
          />
        </>
      )}
    </SettingsForm>
  );
}

function BakeForm(form: FormProps) {
  // The protection undoes writes anyway, and the stored choice applies again when it ends.
  const read = (values: FormValues, { protect }: EnvironmentSettings) => ({
    bakeSeconds: values.number("bakeSeconds"),
    ...(!protect && { bakeUndo: values.has("bakeUndo") }),
  });
  return (
    <SettingsForm<EnvironmentSettings> {...form} defaults={DEFAULTS} read={read}>
      {({ bakeSeconds, bakeUndo, protect }) => (
        <>
          <Field name="bakeSeconds" {...COUNT} label={t.bakeSeconds} initial={bakeSeconds} help={t.bakeSecondsHelp} />
          <Checkbox
            key={String(protect)}
            name="bakeUndo"
            defaultChecked={protect === true || bakeUndo === true}
            disabled={protect}
          >
            {protect ? t.protectionUndoes : t.bakeUndo}
          </Checkbox>
        </>
      )}
    </SettingsForm>
  );
}

/** Lists what the protection gives each application, as `attune environment protect` does. */
function ProtectedApplications({ env }: { env: string }) {
  const list = useLive<RuleList>(api`envs/${env}/rules`, {}, 60);
  return (
    <Shown of={list}>
      {({ rules }) => (
        <Table
          rows={rules.filter(
            ({ kind, application }) => kind === "guard" || (kind === "protection" && application !== ""),
          )}
          empty={t.noProtectedApplications}
          columns={[
            { title: t.application, cell: ({ application }) => application || "*" },
            { title: t.protectionGets, kind: "text", cell: describeProtection },
          ]}
        />
      )}
    </Shown>
  );
}

function GuardTable({ path, stored, blocked }: FormProps) {
  const remove = ({ application, name }: Guard) =>
    confirmAction({
      action: t.remove,
      effect: t.removeGuardEffect,
      run: () =>
        updateSettings<EnvironmentSettings>(path, (current) => ({
          ...current,
          guards: (current.guards ?? []).filter((other) => other.application !== application || other.name !== name),
        })),
    });
  return (
    <Table
      rows={stored.guards ?? []}
      empty={t.emptyValue}
      columns={[
        { title: t.application, cell: ({ application }) => application ?? "*" },
        { title: t.name, cell: ({ name }) => name },
        { title: t.guardFiresOn, kind: "text", cell: describeGuard },
        {
          kind: "actions",
          cell: (guard) => <Button kind="danger" label={t.remove} blocked={blocked} onClick={() => remove(guard)} />,
        },
      ]}
    />
  );
}

function describeGuard({ alert, promql, limit, worse }: Guard) {
  return alert ?? (limit === undefined ? promql : `(${promql}) ${worse === "down" ? "<" : ">"} ${limit}`);
}

function describeProtection({ kind, name, matches, coverage }: RuleList["rules"][number]) {
  if (kind === "guard") return `${name.split("=")[0]}: ${localize(coverage)}`;
  return (matches ? "" : t.protectionGetsNothing) + localize(coverage);
}

function formatUntestedKeys(patterns: Record<string, string[]> = {}): string {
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

function FreezeStatus({ from, to }: Freeze) {
  const now = useNow(30_000);
  if (now < Date.parse(from)) return <Pill tone="idle" label={t.scheduled} />;
  return now < Date.parse(to) ? <Pill tone="warning" label={t.inForce} /> : <Pill tone="idle" label={t.ended} />;
}

function FreezeDialog({ add }: { add: (freeze: Freeze) => Promise<unknown> }) {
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
