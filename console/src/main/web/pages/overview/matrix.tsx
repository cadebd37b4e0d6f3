import { useState } from "preact/hooks";
import { useEnvironments, useEstate } from "../../api/estate";
import { api, read } from "../../api/http";
import { ONCE, useLive, type Live, useReading } from "../../api/live";
import { isRefusal } from "../../api/read-status";
import type { Policy } from "../../api/types";
import { at } from "../../components/here";
import { UnreachableNotices, sumInstances } from "../../components/instances";
import { prefer, preferences } from "../../state/preferences";
import { rolloutStatus } from "../../components/rollouts";
import { Card } from "../../ui/card";
import { Filter, matchesFilter, toggleItem } from "../../ui/fields";
import { Icon } from "../../ui/icon";
import { Shown } from "../../ui/shown";
import { Count, Pill } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { Ago } from "../../ui/time";
import { t } from "../../i18n/words";
import { policyStatus } from "../policies/status";
import type { Inventory } from "./inventory";

interface Props {
  env: string;
  environments: string[];
  inventory: Live<Inventory[]>;
  portion: number;
}

/** Applications by environment, with the favorites first. */
export function ApplicationMatrix({ env, environments, inventory, portion }: Props) {
  const [filter, setFilter] = useState("");
  const known = useEnvironments().filter(({ name }) => environments.includes(name));
  const estate = useEstate();
  const policies = usePolicies(environments);
  const isFavorite = (app: string) => preferences.favorites.includes(app);
  const applications = [...new Set(known.flatMap((environment) => environment.applications))].sort(
    (a, b) => Number(isFavorite(b)) - Number(isFavorite(a)) || a.localeCompare(b),
  );
  const homeOf = (app: string) => {
    const hosts = known.filter((environment) => environment.applications.includes(app)).map(({ name }) => name);
    return hosts.includes(env) ? env : hosts[0]!;
  };
  return (
    <Card
      title={t.applications}
      extra={<Count of={applications.length} />}
      actions={<Filter label={t.filter} value={filter} onChange={setFilter} />}
    >
      <UnreachableNotices of={inventory.value?.find((column) => column.env === env)?.restarts} />
      <Shown
        of={{ ...inventory, value: inventory.value ?? (inventory.problem || known.length === 0 ? undefined : []) }}
      >
        {(all) => (
          <Table
            dense
            rows={applications.filter((app) => matchesFilter(filter, app))}
            rowKey={(app) => app}
            portion={portion}
            empty={estate.value && t.noApplications}
            columns={[
              {
                title: t.application,
                kind: "narrow",
                cell: (app) => (
                  <>
                    <button
                      type="button"
                      class="button plain favorite"
                      aria-label={t.favorite(app)}
                      aria-pressed={isFavorite(app)}
                      onClick={() => prefer({ favorites: toggleItem(preferences.favorites, app) })}
                    >
                      <Icon name={isFavorite(app) ? "favorite" : "notFavorite"} />
                    </button>
                    <a class="quiet" href={at.application(homeOf(app), app)}>
                      <strong>{app}</strong>
                    </a>
                  </>
                ),
              },
              { title: t.owner, kind: "soft", cell: (app) => <Owner env={homeOf(app)} app={app} /> },
              ...environments.map((name): Column<string> => {
                const column = all.find((other) => other.env === name);
                return {
                  title: name,
                  labeled: true,
                  cell: (app) =>
                    column ? (
                      <Cell app={app} inventory={column} policies={policies} />
                    ) : (
                      <small aria-busy="true">…</small>
                    ),
                };
              }),
              {
                title: t.lastChangeIn(env),
                kind: "narrow soft",
                cell: (app) => {
                  const time = all.find((column) => column.env === env)?.newest.get(app)?.time;
                  return time && <Ago at={time} />;
                },
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

/** Reads the tuning policies separately, because the table is still useful without them. */
function usePolicies(environments: string[]): Policy[] {
  const load = (env: string, signal: AbortSignal) =>
    read<{ policies: Policy[] }>(api`envs/${env}/tune`, { signal }).catch((failure: unknown) => {
      if (!isRefusal(failure)) throw failure;
      return { policies: [] };
    });
  const lists = useReading(
    environments.join(),
    (signal) => Promise.all(environments.map((env) => load(env, signal))),
    15,
  );
  return lists.value?.flatMap(({ policies }) => policies) ?? [];
}

function Owner({ env, app }: { env: string; app: string }) {
  return <>{useLive<{ owner: string }>(api`envs/${env}/apps/${app}`, {}, ONCE).value?.owner}</>;
}

interface CellProps {
  app: string;
  inventory: Inventory;
  policies: Policy[];
}

function Cell({ app, inventory: { env, newest, counts, restarts }, policies }: CellProps) {
  const isOwn = ({ application }: { application: string }) => application === app;
  const rollout = useEstate().value?.rollouts.find(
    ({ environment, files }) => environment === env && files.some(isOwn),
  );
  const file = newest.get(app);
  if (!file) return <small>{t.notSetUp}</small>;
  const own = counts.filter(isOwn);
  // Instances are counted for each file, so the file with the most readers gives their number.
  const instances = Math.max(0, ...own.map((count) => sumInstances(own.filter((other) => other.file === count.file))));
  const rejected = sumInstances(own.filter(({ state }) => state === "rejected"));
  return (
    <div class="row">
      <a class="quiet" href={at.application(env, app)}>
        {file.file} <strong>r{file.release}</strong>
        <small class="block">{instances > 0 && t.instanceCount(instances)}</small>
      </a>
      {rollout && <Pill {...rolloutStatus(rollout)} />}
      {policies.some(
        (policy) => policy.environment === env && isOwn(policy) && policyStatus(policy).tone === "tuned",
      ) && <Pill tone="tuned" label={t.autoTuned} />}
      {rejected > 0 && <Pill tone="failed" label={t.rejectedCount(rejected)} />}
      {restarts.instances.some(isOwn) && <Pill tone="warning" label={t.keyEffect.restart_required} />}
    </div>
  );
}
