import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../api/estate";
import { fileLabel } from "../api/files";
import type { RollbackPlan, RollbackPlanFile } from "../api/generated";
import { useRetained, type Live } from "../api/live";
import type { WithWarnings } from "../api/preview";
import { checkPermission } from "../api/rights";
import { at, go } from "../components/here";
import { ChangedEntries } from "../components/values";
import { MASK } from "../text/marks";
import { Card } from "../ui/card";
import { Checkbox, Field } from "../ui/fields";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { Warnings } from "../ui/warnings";
import { t } from "../i18n/words";
import { EmergencyField } from "./emergency";
import { DeletionNotice } from "./rollback-dialog";
import { GatedDialog } from "./gated-dialog";

type Plan = Pick<RollbackPlan, "files" | "endedRollouts" | "restriction"> & { abortedRollout?: number };

export interface ReleaseOptions {
  message: string;
  emergency?: true;
  strategy?: "immediate";
}

interface Props {
  env: string;
  title: string;
  plan: Live<WithWarnings<Plan>>;
  action: string;
  /** What the user must still decide. */
  blocked?: string | false;
  /** Requests an approval, and returns the change request. */
  submit: (message: string) => Promise<{ id: string }>;
  /** Releases the rollback, and returns the address of the page that shows its outcome, unless this one does. */
  release: (options: ReleaseOptions) => Promise<string | undefined>;
  children: ComponentChildren;
}

/** Confirms a rollback that the server has planned. Warnings and choices come first, because the diff can be long. */
export function RollbackPlanDialog({ env, title, plan, action, blocked, submit, release, children }: Props) {
  const [emergency, setEmergency] = useState(false);
  const [immediate, setImmediate] = useState(false);
  const retained = useRetained(plan);
  const { files = [], endedRollouts = [], restriction, abortedRollout } = retained.value ?? {};
  const locations = files.map(({ location }) => location);
  const needsApproval = countApprovals(useEnvironment(env), locations) > 0;
  const urgent = emergency && restriction !== undefined;
  const requests = restriction !== undefined && needsApproval && !urgent;
  const [shown, more] = usePortion(files, 10);

  const send = async (message: string) =>
    requests
      ? at.change(env, (await submit(message)).id)
      : release({ message, emergency: urgent || undefined, strategy: immediate ? "immediate" : undefined });
  const verb = requests ? "edit" : abortedRollout ? "release" : "rollback";
  return (
    <GatedDialog
      env={env}
      exempt={restriction === undefined || urgent || requests}
      large
      danger
      title={title}
      action={requests ? t.requestApproval : action}
      blocked={
        blocked ||
        (!plan.value ? t.rollbackNotReady : files.length === 0 ? t.nothingToRollBack : checkPermission(locations, verb))
      }
      onSubmit={(values) => send(values.text("note")).then((page) => page && go(page))}
    >
      <KeyWarnings files={files} />
      <Warnings of={retained.value?.warnings} />
      {endedRollouts.map((rollout) => (
        <Notice tone="warning">{(requests ? t.requestLeavesRollout : t.rollbackEndsRollout)(rollout)}</Notice>
      ))}
      {children}
      {restriction && (
        <>
          {requests && <Notice tone="active">{t.rollbackNeedsApproval}</Notice>}
          <EmergencyField files={locations} checked={emergency} onChange={setEmergency} />
        </>
      )}
      <Field name="note" label={t.reason} required={urgent} maxLength={500} />
      <Shown of={retained}>
        {() => (
          <>
            {shown.map((file) => (
              <FileCard key={at.file(file.location)} {...file} />
            ))}
            {more}
          </>
        )}
      </Shown>
      {!requests && !abortedRollout && (
        <details>
          <summary>{t.advanced}</summary>
          <Checkbox checked={immediate} onChange={() => setImmediate(!immediate)}>
            {t.skipVote}
          </Checkbox>
        </details>
      )}
    </GatedDialog>
  );
}

function hasSecretChange({ keys }: RollbackPlanFile): boolean {
  return keys.some(({ before, after }) => before?.includes(MASK) && after !== undefined);
}

function KeyWarnings({ files }: { files: RollbackPlanFile[] }) {
  const emergencies = files.flatMap((file) => file.emergencies ?? []);
  const secrets = files.filter(hasSecretChange).map(({ location }) => fileLabel(location));
  return (
    <>
      {emergencies.length > 0 && (
        <Notice tone="warning">{t.rollbackUndoesEmergency([...new Set(emergencies)].join(", "))}</Notice>
      )}
      {secrets.length > 0 && <Notice tone="warning">{t.rollbackChangesSecret(secrets.join(", "))}</Notice>}
    </>
  );
}

function FileCard({ location, from, to, importers, ...entries }: RollbackPlanFile) {
  const details = [
    from === 0 && to > 0 && t.restoreRelease(to),
    importers.length > 0 && t.importedByNamed(importers.join(", ")),
  ];
  return (
    <Card title={fileLabel(location)} extra={<small>{details.filter(Boolean).join(" · ")}</small>}>
      {from === to ? <Notice tone="active">{t.onlyRolloutEnds}</Notice> : to === 0 && <DeletionNotice />}
      <ChangedEntries {...entries} />
    </Card>
  );
}
