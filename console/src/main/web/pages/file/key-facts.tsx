import { useMemo } from "preact/hooks";
import { filePath } from "../../api/files";
import type { DiffResponse, GrayRuleList } from "../../api/generated";
import { api, read } from "../../api/http";
import { ONCE, useLive, useReading } from "../../api/live";
import type { ApplicationEvent, Coordinate, KeyStatus, UnusedKeys } from "../../api/types";
import { at } from "../../components/here";
import { EFFECT_TONES } from "../../components/instances";
import { Pill } from "../../ui/status";
import { Ago } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { useImporters } from "./importers";
import type { KeyRow } from "./key-row";

interface ReleaseOutcome {
  instances: number;
  applied: number;
  keys: (KeyStatus & { instances: number })[];
  earlierKeys?: ReleaseOutcome["keys"];
}

/** The keys in which a canary rule differs from the file. */
interface CanaryKeys {
  name: string;
  keys: Set<string>;
}

/** What the instances and the history say about the keys of a file. */
interface KeyFacts {
  outcome: ReleaseOutcome | undefined;
  importers: number;
  unread: Set<string>;
  canaries: CanaryKeys[];
  lastChanges: Map<string, ApplicationEvent>;
}

function useOutcome(file: Coordinate, release: number): ReleaseOutcome | undefined {
  return useLive<ReleaseOutcome>(release ? `${filePath(file)}/outcome` : undefined, { cluster: file.cluster, release })
    .value;
}

/** The statuses of the keys that a release changed, while instances run it. */
export function ReleaseEffects({ file, release }: { file: Coordinate; release: number }) {
  const keys = useOutcome(file, release)?.keys ?? [];
  if (keys.length === 0) return null;
  return (
    <div class="statuses padded">
      {keys.map((status) => (
        <div>
          <EffectPill status={status} /> <code>{status.key}</code>
        </div>
      ))}
    </div>
  );
}

function EffectPill({ status: { effect, instances, detail } }: { status: ReleaseOutcome["keys"][number] }) {
  // The agent and exec cannot see whether their program uses a key.
  const name = detail.startsWith("delivered: ") ? t.keyDelivered : t.keyEffect[effect];
  return <Pill tone={EFFECT_TONES[effect]} hint={localize(detail)} label={t.effectOn(name, instances)} />;
}

function useCanaryKeys(file: Coordinate, release: number): CanaryKeys[] {
  const { cluster } = file;
  const rules = useLive<GrayRuleList>(release ? `${filePath(file)}/gray` : undefined, { cluster }).value?.rules ?? [];
  const load = (signal: AbortSignal) =>
    Promise.all(
      rules.map(async ({ name, release: to }) => {
        const query = { cluster, from: release, to, context: 0 };
        const { keys } = await read<DiffResponse>(`${filePath(file)}/diff`, { query, signal });
        return { name, keys: new Set(keys.filter(({ profile }) => !profile).map(({ key }) => key)) };
      }),
    );
  return useReading(rules.length > 0 ? JSON.stringify([release, rules]) : undefined, load, ONCE).value ?? [];
}

export function useKeyFacts(file: Coordinate, release: number): KeyFacts {
  const application = api`envs/${file.environment}/apps/${file.application}`;
  const isHere = (other: { file?: string; cluster?: string }) =>
    other.file === file.file && other.cluster === file.cluster;
  const outcome = useOutcome(file, release);
  const importers = useImporters(file).length;
  const unused = useLive<UnusedKeys>(
    outcome?.instances || importers ? `${application}/unused-keys` : undefined,
    {},
    30,
  ).value;
  const unread = useMemo(
    () => new Set(unused?.instances ? unused.keys.filter(isHere).map(({ key }) => key) : []),
    [unused],
  );
  const lastChanges = useReading(
    release || undefined,
    async (signal) => {
      const { entries } = await read<{ entries: ApplicationEvent[] }>(`${application}/timeline`, { signal });
      const released = entries.filter((entry) => isHere(entry) && entry.outcome === "released");
      // A promoted canary can follow releases with higher numbers.
      const shown = released.findIndex((entry) => entry.release === release);
      const oldestFirst = shown < 0 ? [] : released.slice(shown).reverse();
      return new Map(oldestFirst.flatMap((entry) => entry.keys.map(({ key }) => [key, entry] as const)));
    },
    ONCE,
  ).value;
  const canaries = useCanaryKeys(file, release);
  return { outcome, importers, unread, canaries, lastChanges: lastChanges ?? new Map<string, ApplicationEvent>() };
}

/** The status of a key, and the canary rules that give some instances another value. */
export function KeyEffects({ row, facts }: { row: KeyRow; facts: KeyFacts }) {
  const rules = facts.canaries.filter(({ keys }) => !row.profile && keys.has(row.key)).map(({ name }) => name);
  return (
    <>
      <KeyDelivery row={row} facts={facts} />
      {rules.length > 0 && (
        <div>
          <Pill tone="warning" label={t.canaryDiffers} hint={rules.join(", ")} />
        </div>
      )}
    </>
  );
}

/** Says "live" only if instances reported it. Otherwise it says no more than that the release was delivered. */
function KeyDelivery({ row, facts: { outcome, importers, unread, canaries } }: { row: KeyRow; facts: KeyFacts }) {
  if (row.change) return <Pill tone="idle" label={t.notReleased} />;
  if (row.shadowed) return <small>{t.shadowed}</small>;
  if (!outcome || row.profile) return null;
  // The outcome does not count the instances of canary rules.
  if (outcome.instances + importers === 0) return canaries.length > 0 ? null : <small>{t.noInstancesShort}</small>;
  const reports = [...outcome.keys, ...(outcome.earlierKeys ?? [])].filter(({ key }) => key === row.key);
  // After a rollback only the canaries report the key, although every instance uses its value.
  if (reports.some(({ effect, instances }) => effect !== "live" || instances >= outcome.applied))
    return (
      <div class="row">
        {reports.map((status) => (
          <EffectPill status={status} />
        ))}
      </div>
    );
  if (unread.has(row.key)) return <Pill tone="idle" label={t.keyEffect.not_read} />;
  return <small>{outcome.instances > 0 ? t.deliveredTo(outcome.applied) : t.importingInstances(importers)}</small>;
}

export function LastChange({ file, name, facts }: { file: Coordinate; name: string; facts: KeyFacts }) {
  const last = facts.lastChanges.get(name);
  return (
    <a class="quiet" href={at.timeline(file, name)} title={last?.text}>
      {last ? (
        <>
          r{last.release}, <Ago at={last.time} />
          <small class="block">{last.by}</small>
        </>
      ) : (
        t.timeline
      )}
    </a>
  );
}
