import { useLayoutEffect, useState } from "preact/hooks";
import { filePath } from "../api/files";
import type { OutcomeResponse } from "../api/generated";
import { api } from "../api/http";
import { fileLabel } from "../api/files";
import { useLive, useRetained, type Live } from "../api/live";
import type { Coordinate, FileOnInstance, Instance, InstanceCount, InstancePage, KeyStatus } from "../api/types";
import { Button, Segments } from "../ui/button";
import { Card } from "../ui/card";
import { openDialog } from "../ui/dialog";
import { Filter } from "../ui/fields";
import { Shown } from "../ui/shown";
import { Count, Notice, Pill, type Tone } from "../ui/status";
import { Pager, Table } from "../ui/table";
import { Ago } from "../ui/time";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";
import { formatLabels } from "../text/labels";
import { EffectiveDialog } from "./effective";
import { setQuery } from "./here";

const PAGE = 100;
const NAMES_MAX = 2;
const STATE_TONES: Record<FileOnInstance["state"], Tone> = { applied: "done", offered: "active", rejected: "failed" };

export const EFFECT_TONES: Record<KeyStatus["effect"], Tone> = {
  live: "done",
  restart_required: "warning",
  overridden: "warning",
  not_read: "idle",
  failed: "failed",
  unknown: "idle",
};

/** Polls how many instances have which release of an application's files, or of one file. */
export function useCounts(env: string, app: string, file?: Coordinate): Live<InstancePage> {
  return useLive(api`envs/${env}/instances`, { app, file: file?.file, cluster: file?.cluster, limit: 1 });
}

export function sumInstances(counts: { instances: number }[]): number {
  return counts.reduce((sum, count) => sum + count.instances, 0);
}

/** How many instances have applied the current release of a file, and how many rejected one. */
export function Delivery({ file, counts, release }: { file: Coordinate; counts: InstanceCount[]; release: number }) {
  // Canaries get a write in copies with higher numbers, which the server counts for it.
  const outcome = useLive<OutcomeResponse>(
    counts.some((count) => count.release > release) ? `${filePath(file)}/outcome` : undefined,
    { cluster: file.cluster, release },
  ).value;
  const all = sumInstances(counts);
  const own = sumInstances(counts.filter((count) => count.release === release && count.state === "applied"));
  const applied = Math.min(all, Math.max(own, outcome?.applied ?? 0));
  const rejected = sumInstances(counts.filter((count) => count.state === "rejected"));
  if (all === 0) return <span class="count">r{release}</span>;
  return (
    <>
      <Pill tone={applied === all ? "done" : "active"} label={t.releaseOn(release, applied, all)} />{" "}
      {rejected > 0 && <Pill tone="failed" label={t.rejectedCount(rejected)} />}
    </>
  );
}

/** Warns that the instances of some nodes are missing from the lists and counts on the page. */
export function UnreachableNotices({ of }: { of: Pick<InstancePage, "unreachable"> | undefined }) {
  return (
    <>
      {of?.unreachable?.map(({ node, instances }) => (
        <Notice key={node} tone="warning">
          {t.unreachableNode(node, instances)}
        </Notice>
      ))}
    </>
  );
}

/** The latest failed start of each application. */
export function StartFailureNotices({ of }: { of: InstancePage | undefined }) {
  return (
    <>
      {of?.startFailures?.map(({ application, instance, time, releases, cause }) => (
        <Notice key={application} tone="failed">
          <strong>{t.failedToStart(`${application}/${instance}`)}</strong> <Ago at={time} /> ·{" "}
          {Object.entries(releases)
            .map(([name, number]) => `${name} r${number}`)
            .join(" · ")}
          <span class="block">{cause}</span>
        </Notice>
      ))}
    </>
  );
}

interface Props {
  env: string;
  app?: string;
  file?: Coordinate;
  query: URLSearchParams;
}

/** The connected instances of an environment, an application or a file. */
export function Instances({ env, app, file, query }: Props) {
  const [after, setAfter] = useState<string>();
  const [q, setQ] = useState("");
  const { state, effect, release } = Object.fromEntries(query);
  const page = useRetained(
    useLive<InstancePage>(api`envs/${env}/instances`, {
      app,
      file: file?.file,
      cluster: file?.cluster,
      q,
      state,
      effect,
      release,
      after,
      limit: PAGE,
    }),
  );
  useLayoutEffect(() => setAfter(undefined), [q, state, effect]);
  const effects = t.keyEffect;
  const states = t.onInstance;
  const filters = {
    all: t.all,
    rejected: states.rejected,
    restart_required: effects.restart_required,
    overridden: effects.overridden,
  };
  const select = (value: string) =>
    setQuery({
      state: value in states ? value : undefined,
      effect: value in effects ? value : undefined,
      release: undefined,
    });
  return (
    <Card
      extra={
        <>
          <Segments<string> label={t.status} options={filters} value={state ?? effect ?? "all"} onChange={select} />
          <Count of={page.value?.count} />
        </>
      }
      actions={<Filter label={t.filterInstances} value={q} onChange={setQ} />}
    >
      {!app && <UnreachableNotices of={page.value} />}
      {page.value?.crashes?.map(
        ({ application, location, release, releases, time, died, instances, undo, sinceStart }) => (
          <Notice key={application} tone="failed">
            <strong>
              {application}: {t.instancesDied(died, instances)}
            </strong>{" "}
            {sinceStart?.newVersion ? (
              t.withNewVersion
            ) : (
              <>
                {t.afterReleases(
                  releases,
                  location ? t.suspectRelease(fileLabel(location), release!) : t.unreadableRelease,
                )}{" "}
                · <Ago at={time} />
              </>
            )}
            {sinceStart?.changes && <span class="block">{localize(sinceStart.changes)}</span>}
            <code class="block">{undo}</code>
          </Notice>
        ),
      )}
      <StartFailureNotices of={page.value} />
      <Shown of={page}>
        {({ instances, after: next }) => (
          <>
            <Table
              dense
              rows={instances.toSorted((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }))}
              empty={t.noMatchingInstances}
              columns={[
                {
                  title: t.instance,
                  cell: ({ id, application }) => (
                    <>
                      <strong>{id}</strong>
                      {!app && <small class="block">{application}</small>}
                    </>
                  ),
                },
                {
                  title: t.release,
                  kind: "text",
                  cell: ({ files, follower }) => (
                    <FileStatuses
                      follower={follower}
                      files={files.filter(
                        (status) =>
                          !file || status.file === file.file || !files.some((other) => other.file === file.file),
                      )}
                    />
                  ),
                },
                {
                  title: t.address,
                  kind: "soft",
                  cell: ({ dataCentre, ip, labels }) =>
                    [ip, dataCentre, ...formatLabels(labels)].filter(Boolean).join(" · "),
                },
                { title: t.connected, kind: "narrow soft", cell: ({ connected }) => <Ago at={connected} /> },
                {
                  kind: "actions",
                  cell: (instance) => (
                    <Button
                      label={t.effectiveConfig}
                      onClick={() => openDialog(<EffectiveDialog env={env} instance={instance} />)}
                    />
                  ),
                },
              ]}
            />
            <Pager current={after} next={next} onChange={setAfter} />
          </>
        )}
      </Shown>
    </Card>
  );
}

/** One line for an instance: each file that it has not applied, the applied files, and the keys that are not live. */
export function FileStatuses({ files, follower }: Pick<Instance, "files" | "follower">) {
  const applied = files.filter(({ state, reason }) => state === "applied" && !reason);
  const releases = applied.map(({ file, release }) => `${file} r${release}`).join(" · ");
  const keys = files.flatMap(({ keys = [] }) => keys).filter(({ effect }) => effect !== "live");
  return (
    <div class="statuses">
      {files
        .filter((file) => !applied.includes(file))
        .map(({ state, file, release, reason }) => (
          <div>
            {follower && state === "offered" ? (
              <Pill tone="idle" label={t.sent} hint={t.sentHelp} />
            ) : (
              <Pill tone={STATE_TONES[state]} label={t.onInstance[state]} />
            )}{" "}
            {file} r{release} <small>{localize(reason)}</small>
          </div>
        ))}
      {applied.length > 0 && (
        <div title={releases}>
          <Pill tone="done" label={t.onInstance.applied} />{" "}
          {applied.length > NAMES_MAX ? t.fileCount(applied.length) : releases}
        </div>
      )}
      {[...new Set(keys.map(({ effect }) => effect))].map((effect) => (
        <KeysWithEffect effect={effect} keys={keys.filter((status) => status.effect === effect)} />
      ))}
    </div>
  );
}

/** Names a few keys and only counts more. The tooltip has all of them, with their details. */
function KeysWithEffect({ effect, keys }: { effect: KeyStatus["effect"]; keys: KeyStatus[] }) {
  const details = keys.map(({ key, detail }) => (detail ? `${key}: ${localize(detail)}` : key));
  return (
    <div title={details.join("\n")}>
      <Pill tone={EFFECT_TONES[effect]} label={t.keyEffect[effect]} />{" "}
      {keys.length > NAMES_MAX ? t.keyCount(keys.length) : <code>{keys.map(({ key }) => key).join(", ")}</code>}
    </div>
  );
}
