import { useState } from "preact/hooks";
import { fileLabel } from "../api/files";
import type { RollbackPlan, RollbackPlanKept } from "../api/generated";
import { api } from "../api/http";
import { ONCE, mutate, useRetained } from "../api/live";
import { usePreview } from "../api/preview";
import { at } from "../components/here";
import { Checkbox } from "../ui/fields";
import { Notice } from "../ui/status";
import { fully } from "../ui/time";
import { t } from "../i18n/words";
import { RollbackPlanDialog, type ReleaseOptions } from "./rollback-plan";
import { write } from "./submit";
import { Segments } from "../ui/button";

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
  // The plan no longer lists the secrets once the user has decided on them.
  const [decision, setDecision] = useState<{ choice: string; secrets: RollbackPlanKept[] }>();
  const path = api`envs/${env}/rollback`;
  const scope = {
    to: time,
    app,
    shared: extras.shared,
    secrets: (decision ? decision.choice === "restore" : extras.secrets) || undefined,
    keepSecrets: decision?.choice === "keep" || undefined,
    deleteNew: extras.new,
  };
  const plan = usePreview<RollbackPlan>(path, scope, ONCE);
  const { files = [], kept = [], unreadable = [], digest, undecidedSecrets } = useRetained(plan).value ?? {};
  const rotated = decision?.secrets ?? undecidedSecrets;

  const release = async (options: ReleaseOptions) => {
    await write("POST", path, { query: { ...scope, digest, ...options } }, t.undone);
    // The history shows the outcome, and how many instances have applied it.
    return app ? at.story(env, app) : at.home;
  };
  return (
    <RollbackPlanDialog
      env={env}
      plan={plan}
      blocked={rotated && !decision && t.decideOnSecrets}
      title={`${t.rollBack} · ${app ? `${env} / ${app}` : env}`}
      action={t.rollBackFiles(files.length)}
      submit={(message) => mutate("POST", `${path}/submit`, { query: { ...scope, digest, message } })}
      release={release}
    >
      {unreadable.length > 0 && <Notice tone="warning">{t.rollbackLeavesImports(unreadable.join(", "))}</Notice>}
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
      {rotated && (
        <div class="inset stack tight">
          <strong>{t.secretsChangedToo}</strong>
          <KeptEntries of={rotated} />
          <Segments<string>
            label={t.secretsChangedToo}
            options={t.secretChoices}
            value={decision?.choice ?? ""}
            onChange={(choice) => setDecision({ choice, secrets: rotated })}
          />
        </div>
      )}
      <p>{t.rollbackSince(fully(new Date(time)))}</p>
      {EXTRAS.filter((extra) => extra !== "secrets" || !rotated).map((extra) => {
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
                <KeptEntries of={left} />
              </span>
            </Checkbox>
          )
        );
      })}
    </RollbackPlanDialog>
  );
}

function KeptEntries({ of }: { of: RollbackPlanKept[] }) {
  return (
    <>
      {of.slice(0, NAMED_MAX).map((each) => (
        <small class="block">{describe(each)}</small>
      ))}
      {of.length > NAMED_MAX && <small>{t.furtherEntries(of.length - NAMED_MAX)}</small>}
    </>
  );
}

function describe({ location, reason, names }: RollbackPlanKept): string {
  const list = names.join(", ");
  return fileLabel(location) + (list && ` · ${reason === "shared" ? t.importedByNamed(list) : list}`);
}
