import { useState } from "preact/hooks";
import { fileLabel } from "../api/files";
import type { RollbackPlan, RollbackPlanFile, RollbackPlanKept } from "../api/generated";
import { api } from "../api/http";
import { ONCE, mutate, useLive, useRetained } from "../api/live";
import { checkPermission } from "../api/rights";
import type { Change } from "../api/types";
import { countApprovals, useEnvironment } from "../api/estate";
import { FreezeNotice } from "../components/environment";
import { at, go } from "../components/here";
import { ValueChange, Values } from "../components/values";
import { Card } from "../ui/card";
import { FormDialog } from "../ui/dialog";
import { Checkbox, Field } from "../ui/fields";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { Table } from "../ui/table";
import { fully } from "../ui/time";
import { t } from "../i18n/words";
import { EmergencyField } from "./emergency";
import { DeletionNotice } from "./rollback-dialog";
import { write } from "./submit";

/** What a rollback changes only on request. */
const EXTRAS = ["shared", "secrets", "new"] as const;
type Extra = (typeof EXTRAS)[number];

const NAMED_MAX = 10;

interface Props {
  env: string;
  app?: string;
  time: string;
  /** Whether shared files are included from the start. */
  shared?: boolean;
}

/** Shows what undoing all releases from a time on would change, and does it in one write. */
export function RollbackToTimeDialog({ env, app, time, shared }: Props) {
  const [extras, setExtras] = useState<Partial<Record<Extra, boolean>>>(shared ? { shared } : {});
  const [emergency, setEmergency] = useState(false);
  const [immediate, setImmediate] = useState(false);
  const path = api`envs/${env}/rollback`;
  const scope = { to: time, app, shared: extras.shared, secrets: extras.secrets, deleteNew: extras.new };
  const current = useLive<RollbackPlan>(path, scope, ONCE);
  const plan = useRetained(current);
  const { files = [], kept = [], unreadable = [], endedRollouts = [], restriction, digest } = plan.value ?? {};
  const locations = files.map(({ location }) => location);
  const needsApproval = countApprovals(useEnvironment(env), locations) > 0;
  const urgent = emergency && restriction !== undefined;
  const requests = restriction !== undefined && needsApproval && !urgent;
  const [shown, more] = usePortion(files, 10);

  const submit = async (message: string) => {
    const query = { ...scope, digest, message };
    const { id } = await (requests
      ? mutate<Change>("POST", `${path}/submit`, { query })
      : write<Change>("POST", path, {
          query: { ...query, emergency: urgent, strategy: immediate ? "immediate" : undefined },
        }));
    // The history shows the outcome, and how many instances have applied it.
    go(requests ? at.change(env, id) : app ? at.story(env, app) : at.home);
  };
  return (
    <FormDialog
      large
      danger
      title={`${t.rollBack} · ${app ? `${env} / ${app}` : env}`}
      action={requests ? t.requestApproval : t.rollBackFiles(files.length)}
      blocked={
        !current.value
          ? t.rollbackNotReady
          : files.length === 0
            ? t.nothingToRollBack
            : checkPermission(locations, requests ? "edit" : "rollback")
      }
      onSubmit={(values) => submit(values.text("note"))}
    >
      <p>{t.rollbackSince(fully(new Date(time)))}</p>
      {restriction && (
        <>
          <FreezeNotice env={env} />
          {requests && <Notice tone="active">{t.rollbackNeedsApproval}</Notice>}
          <EmergencyField files={locations} needsApproval={needsApproval} checked={emergency} onChange={setEmergency} />
        </>
      )}
      <Field name="note" label={t.reason} required={urgent} maxLength={500} />
      {endedRollouts.map((rollout) => (
        <Notice tone="warning">{t.rollbackEndsRollout(rollout)}</Notice>
      ))}
      {unreadable.length > 0 && <Notice tone="warning">{t.rollbackLeavesImports(unreadable.join(", "))}</Notice>}
      <Shown of={plan}>
        {() => (
          <>
            {shown.map((file) => (
              <FileCard key={at.file(file.location)} {...file} />
            ))}
            {more}
          </>
        )}
      </Shown>
      {EXTRAS.map((extra) => {
        const left = kept.filter(({ reason }) => reason === extra);
        return (
          (left.length > 0 || extra in extras) && (
            <Checkbox
              key={extra}
              checked={extras[extra]}
              onChange={() => setExtras({ ...extras, [extra]: !extras[extra] })}
            >
              <span>
                {t.rollbackExtras[extra]}
                {left.slice(0, NAMED_MAX).map((each) => (
                  <small class="block">{describe(each)}</small>
                ))}
                {left.length > NAMED_MAX && <small>{t.furtherEntries(left.length - NAMED_MAX)}</small>}
              </span>
            </Checkbox>
          )
        );
      })}
      {kept.map(
        ({ location, reason, names }) =>
          (reason === "canary" || reason === "rollout" || reason === "recreated") && (
            <Notice tone="warning">
              <a href={reason === "rollout" ? at.rollout(env, Number(names[0])) : at.file(location)}>
                {fileLabel(location)}
              </a>
              : {t.rollbackLeaves[reason](names.join())}
            </Notice>
          ),
      )}
      {!requests && (
        <details>
          <summary>{t.advanced}</summary>
          <Checkbox checked={immediate} onChange={() => setImmediate(!immediate)}>
            {t.skipVote}
          </Checkbox>
        </details>
      )}
    </FormDialog>
  );
}

function describe({ location, reason, names }: RollbackPlanKept): string {
  const list = names.join(", ");
  return fileLabel(location) + (list && ` · ${reason === "shared" ? t.importedByNamed(list) : list}`);
}

function FileCard({ location, from, to, keys, lines, omitted, importers }: RollbackPlanFile) {
  const details = [
    to > 0 && (from > 0 ? `r${from} → r${to}` : t.restoreRelease(to)),
    importers.length > 0 && t.importedByNamed(importers.join(", ")),
  ];
  return (
    <Card title={fileLabel(location)} extra={<small>{details.filter(Boolean).join(" · ")}</small>}>
      {to === 0 && <DeletionNotice />}
      <Values keys={keys} />
      {lines.length > 0 && (
        <Table
          dense
          rows={lines}
          columns={[
            {
              cell: ({ kind, text }) => (
                <ValueChange {...{ [kind === "added" ? "after" : "before"]: text.trimEnd() }} />
              ),
            },
          ]}
        />
      )}
      {omitted > 0 && <Notice tone="active">{t.furtherEntries(omitted)}</Notice>}
    </Card>
  );
}
