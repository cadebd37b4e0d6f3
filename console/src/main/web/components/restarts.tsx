import { useState } from "preact/hooks";
import { useEstate } from "../api/estate";
import { api } from "../api/http";
import { mutate, useLive } from "../api/live";
import { checkPermission } from "../api/rights";
import type { InstancePage, Rollout } from "../api/types";
import { t } from "../i18n/words";
import { Button } from "../ui/button";
import { FormDialog, openDialog } from "../ui/dialog";
import { Checkbox, Field } from "../ui/fields";
import { FormValues } from "../ui/form";
import { usePortion } from "../ui/portion";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { Ago } from "../ui/time";
import { at, go } from "./here";
import { StartFailureNotices, UnreachableNotices } from "./instances";

const NAMES_MAX = 5;
const PENDING = { effect: "restart_required" };
const RESTARTABLE = { q: "attune.restartable=true" };

interface Props {
  env: string;
  app: string;
}

function abbreviate(names: string[], count = names.length): string {
  return names.slice(0, NAMES_MAX).join(", ") + (count > NAMES_MAX ? ", …" : "");
}

/** Names the released keys that wait for a restart, in an environment or one of its applications, and offers it. */
export function RestartNotices({ env, app }: { env: string; app?: string }) {
  const page = useLive<InstancePage>(api`envs/${env}/instances`, { app, ...PENDING }, 15).value;
  const waiting = page?.instances ?? [];
  const restarting = useEstate().value?.rollouts.filter(({ environment, restart }) => environment === env && restart);
  const [shown, more] = usePortion([...new Set(waiting.map(({ application }) => application))], 3);
  return (
    <>
      {shown.map((name) => {
        const keys = waiting
          .filter(({ application }) => application === name)
          .flatMap(({ files }) => files.flatMap((file) => file.keys ?? []))
          .filter(({ effect }) => effect === "restart_required" || effect === "unknown");
        const isCertain = keys.some(({ effect }) => effect === "restart_required");
        const rollout = restarting?.find(({ files }) => files.some(({ application }) => application === name));
        const failure = page?.startFailures?.find(({ application }) => application === name);
        const action = rollout ? (
          <Button label={t.rollout(rollout.number)} href={at.rollout(env, rollout.number)} />
        ) : (
          <RestartButton env={env} app={name} />
        );
        return (
          <Notice key={name} tone={failure ? "failed" : isCertain ? "warning" : "idle"} action={action}>
            {(isCertain ? t.needsRestart : t.mayNeedRestart)(
              name,
              abbreviate([...new Set(keys.map(({ key }) => key))]),
            )}
            {failure && (
              <span class="block">
                <strong>{t.failedToStart(failure.instance)}</strong> <Ago at={failure.time} /> · {t.restartMayFail}
              </span>
            )}
          </Notice>
        );
      })}
      {more}
    </>
  );
}

export function RestartButton({ env, app }: Props) {
  return (
    <Button
      label={t.restartAction}
      blocked={checkPermission({ environment: env, application: app }, "release")}
      onClick={() => openDialog(<RestartDialog env={env} app={app} />)}
    />
  );
}

/** Starts the rollout of `attune restart`. */
function RestartDialog({ env, app }: Props) {
  const [all, setAll] = useState(false);
  const path = api`envs/${env}/instances`;
  const scope = { app, limit: NAMES_MAX, ...(!all && PENDING) };
  const fleet = useLive<InstancePage>(path, { app, limit: 1 }).value;
  const wanted = useLive<InstancePage>(path, scope).value;
  const targets = useLive<InstancePage>(path, { ...scope, ...RESTARTABLE });
  const submit = async (values: FormValues) => {
    const options = { query: { message: values.text("note") }, body: { all: all || undefined } };
    go(at.rollout(env, (await mutate<Rollout>("POST", api`envs/${env}/apps/${app}/restart`, options)).number));
  };
  return (
    <FormDialog
      danger
      title={`${t.restartAction} · ${env} / ${app}`}
      action={t.restartAction}
      blocked={targets.value && fleet ? targets.value.count === 0 && t.nothingToRestart : t.loading}
      onSubmit={submit}
    >
      <StartFailureNotices of={fleet} />
      {!!fleet?.startFailures?.length && <p>{t.restartMayFail}</p>}
      <Shown of={targets}>
        {({ count, instances, unreachable }) => (
          <>
            {count > 0 && (
              <p>
                {t.restartEffect(
                  count,
                  abbreviate(
                    instances.map(({ id }) => id),
                    count,
                  ),
                )}
              </p>
            )}
            {count > 0 && fleet?.count === 1 && <Notice tone="warning">{t.onlyInstance(instances[0]!.id)}</Notice>}
            {wanted && wanted.count > count && <Notice tone="warning">{t.notRestartable(wanted.count - count)}</Notice>}
            <UnreachableNotices of={{ unreachable }} />
          </>
        )}
      </Shown>
      <Checkbox checked={all} onChange={() => setAll(!all)}>
        {t.restartAll}
      </Checkbox>
      <Field name="note" class="first" label={t.reason} maxLength={500} />
    </FormDialog>
  );
}
