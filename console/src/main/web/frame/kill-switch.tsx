import { api } from "../api/http";
import { mutate, useLive } from "../api/live";
import { checkAdministrator, checkPermission } from "../api/rights";
import type { TuningPause } from "../api/types";
import { EnvironmentName, useEnvironmentNames } from "../components/environment";
import { Button } from "../ui/button";
import { Card } from "../ui/card";
import { Dialog, openDialog } from "../ui/dialog";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { t } from "../i18n/words";

const usePauses = () => useLive<{ off: TuningPause[] }>(api`tune/kill-switch`, {}, 10);

/** Pauses all tuning policies, with two clicks from every page. */
export function KillSwitch({ env }: { env: string }) {
  const paused = usePauses().value?.off.some(({ at }) => at === "cluster" || at === env);
  return (
    <Button
      kind={paused ? "danger" : "plain"}
      icon="pause"
      label={paused ? t.tuningPaused : t.pauseTuning}
      onClick={() => openDialog(<KillSwitchDialog />)}
    />
  );
}

function KillSwitchDialog() {
  const pauses = usePauses().value?.off;
  const rows = ["", ...useEnvironmentNames()].map((env) => ({
    env,
    path: env ? api`envs/${env}/tune/kill-switch` : api`tune/kill-switch`,
    pause: pauses?.find((pause) => pause.at === (env || "cluster")),
    blocked: env ? checkPermission({ environment: env }, "admin") : checkAdministrator(),
  }));
  return (
    <Dialog title={t.pauseTuning}>
      <p>{t.pauseTuningEffect}</p>
      <Card>
        <Table
          rows={rows}
          columns={[
            { cell: ({ env }) => (env ? <EnvironmentName name={env} /> : t.allEnvironments) },
            {
              kind: "text soft",
              cell: ({ pause }) =>
                pause && (
                  <>
                    {pause.by}, <Ago at={pause.since} /> {pause.why}
                  </>
                ),
            },
            {
              kind: "actions",
              cell: ({ path, pause, blocked }) => (
                <Button
                  label={pause ? t.resume : t.pause}
                  kind={pause ? undefined : "danger"}
                  blocked={blocked}
                  onClick={() => mutate(pause ? "DELETE" : "PUT", path)}
                />
              ),
            },
          ]}
        />
      </Card>
    </Dialog>
  );
}
