import { useState } from "preact/hooks";
import { useEnvironments, useEstate } from "../../api/estate";
import { fileLabel, locate } from "../../api/files";
import type { CompareResponseFile as ComparedFile, ComparedKey } from "../../api/generated";
import { api } from "../../api/http";
import { usePreview } from "../../api/preview";
import { checkPermission } from "../../api/rights";
import type { Coordinate } from "../../api/types";
import { DifferenceView, MarkedLine } from "../../components/difference";
import { EnvironmentName, useEnvironmentNames } from "../../components/environment";
import { at, setQuery } from "../../components/here";
import { Button } from "../../ui/button";
import { Card, Empty } from "../../ui/card";
import { Checkbox, Select, toggleItem } from "../../ui/fields";
import { Page } from "../../ui/page";
import { usePortion } from "../../ui/portion";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { t } from "../../i18n/words";
import { Warnings } from "../../ui/warnings";
import { reviewPromotion } from "./promotion";
import { explainStay } from "./reasons";

function isPromotable({ status, environmentSpecific }: ComparedFile): boolean {
  return status !== "target-only" && !environmentSpecific;
}

/** Returns whether a promotion changes the file although no key is selected. */
function hasChanges(file: ComparedFile): boolean {
  return isPromotable(file) && (file.keys.length === 0 ? !file.kept : !file.keys.every(explainStay));
}

/** Returns the environments to compare with, starting with the one that usually precedes `env`. */
function useSources(env: string, application: string | undefined): string[] {
  const names = useEnvironmentNames();
  const environments = useEnvironments();
  const position = names.includes(env) ? names.indexOf(env) : names.length;
  return [...names.slice(0, position).reverse(), ...names.slice(position + 1)].filter(
    (name) =>
      !application || environments.some((other) => other.name === name && other.applications.includes(application)),
  );
}

export function CompareButton({ env, scope }: { env: string; scope: Partial<Coordinate> }) {
  const [from] = useSources(env, scope.application);
  return from ? (
    <Button icon="compare" label={t.promotedFrom(from)} href={at.compare(env, { from, ...scope })} />
  ) : null;
}

/** The keys that differ between another environment and this one. The server promotes the selected ones. */
export function ComparePage({ env, query }: { env: string; query: URLSearchParams }) {
  const { application, cluster, file } = Object.fromEntries(query);
  const sources = useSources(env, undefined);
  const estate = useEstate();
  const from = query.get("from") ?? sources[0] ?? "";
  const applications = [
    ...new Set(
      useEnvironments()
        .filter(({ name }) => name === env || name === from)
        .flatMap((environment) => environment.applications),
    ),
  ].sort();
  const comparison = usePreview<{ files: ComparedFile[] }>(
    from ? api`envs/${env}/compare` : undefined,
    { from, application, cluster, file },
    // A comparison of whole environments parses every file that differs.
    application ? 30 : 600,
  );
  const [shown, more] = usePortion(comparison.value?.files ?? [], 20);
  if (!from)
    return (
      <Page title={t.promotion}>
        <Card>
          <Shown of={estate}>{() => <Empty text={t.needsSecondEnvironment} />}</Shown>
        </Card>
      </Page>
    );
  const promotable = (comparison.value?.files ?? []).filter(hasChanges).map((each) => locate(env, each));
  const selectors = (
    <>
      <Select<string>
        compact
        label={t.application}
        options={{ "": t.allApplications, ...Object.fromEntries(applications.map((name) => [name, name])) }}
        value={application ?? ""}
        onChange={(next) => setQuery({ application: next, file: undefined, cluster: undefined })}
      />
      <Select compact label={t.source} options={sources} value={from} onChange={(next) => setQuery({ from: next })} />→
      <EnvironmentName name={env} />
      {promotable.length > 1 && (
        <Button
          label={t.promoteFiles(promotable.length, env)}
          blocked={checkPermission(promotable, "edit")}
          onClick={() => reviewPromotion(env, { from, application, cluster, file })}
        />
      )}
    </>
  );
  return (
    <Page title={t.promotion} status={file && <span class="count">{file}</span>} actions={selectors}>
      <Warnings of={comparison.value?.warnings} />
      <Shown of={comparison}>
        {() =>
          shown.length === 0 ? (
            <Card>
              <Empty text={t.noDifferences} />
            </Card>
          ) : (
            shown.map((compared) => (
              <FileComparison key={`${from} ${fileLabel(compared)}`} env={env} from={from} compared={compared} />
            ))
          )
        }
      </Shown>
      {more}
    </Page>
  );
}

function FileComparison({ env, from, compared }: { env: string; from: string; compared: ComparedFile }) {
  const [ticked, setTicked] = useState<string[]>([]);
  const file = locate(env, compared);
  const listOf = (key: string) => /^(.*?)\[\d+\]/.exec(key)?.[1];
  // Elements are copied by position, so selecting one selects all that differ in its list.
  const toggle = (key: string) => {
    const siblings = compared.keys.filter(
      (other) =>
        listOf(key) &&
        listOf(other.key) === listOf(key) &&
        !other.environmentSpecific &&
        other.status !== "not-compared",
    );
    setTicked(
      ticked.includes(key)
        ? toggleItem(ticked, key)
        : [...new Set([...ticked, key, ...siblings.map((other) => other.key)])],
    );
  };
  const promote = () => {
    const partial = new Set(
      ticked
        .flatMap((key) => listOf(key) ?? [])
        .filter((list) => compared.keys.some(({ key }) => listOf(key) === list && !ticked.includes(key))),
    );
    const keys = ticked.length > 0 ? ticked : compared.kept ? ["*"] : undefined;
    const warning = partial.size > 0 ? t.partOfList([...partial].join(", ")) : undefined;
    return reviewPromotion(
      env,
      { from, application: file.application, cluster: file.cluster, file: file.file, keys },
      warning,
    );
  };
  const promotable = isPromotable(compared);
  // A key is promoted in all its profiles.
  const count = compared.keys.filter(({ key }) => ticked.includes(key)).length;
  const unselected = compared.kept
    ? t.promoteWholeFile
    : compared.keys.some(explainStay)
      ? t.promoteChanges
      : t.promoteAll;
  const label = count > 0 ? t.promoteKeys(count, env) : unselected(env);
  const needsSelection = count === 0 && compared.keys.length > 0 && !hasChanges(compared);
  const remark = ({ status }: ComparedKey | ComparedFile) =>
    status.endsWith("-only") && t.onlyIn(status === "source-only" ? from : env);
  const show = (value: string | undefined, other = "") =>
    value === undefined ? (
      <small>{t.notSet}</small>
    ) : (
      <code>{value ? <MarkedLine text={value} counterpart={other} /> : t.emptyValue}</code>
    );
  return (
    <Card
      title={
        <a class="quiet" href={at.file(file)}>
          {fileLabel(file)}
        </a>
      }
      extra={<small>{explainStay({ ...compared, key: "*", profile: "", secret: false }) ?? remark(compared)}</small>}
      actions={
        promotable && (
          <Button
            kind={ticked.length > 0 ? "primary" : undefined}
            label={label}
            blocked={checkPermission(file, "edit") ?? (needsSelection && t.selectKeysToPromote)}
            onClick={promote}
          />
        )
      }
    >
      <div class="keys">
        <Table
          rows={compared.keys}
          rowKey={({ profile, key }) => `${profile} ${key}`}
          columns={[
            {
              title: t.key,
              cell: (row) => (
                <>
                  <Checkbox
                    checked={ticked.includes(row.key)}
                    disabled={!promotable || row.environmentSpecific || row.status === "not-compared"}
                    onChange={() => toggle(row.key)}
                  >
                    <code>{row.key}</code>
                  </Checkbox>
                  <small>{[row.profile, remark(row), explainStay(row)].filter(Boolean).join(" · ")}</small>
                </>
              ),
            },
            {
              title: [from, compared.sourceFile].filter(Boolean).join(" / "),
              cell: ({ source, target }) => show(source, target),
            },
            { title: env, cell: ({ source, target }) => show(target, source) },
          ]}
        />
      </div>
      {compared.lines.length > 0 && (
        <DifferenceView
          of={{
            keys: [],
            lines: compared.lines.map((line) => ({
              kind: line.startsWith("-") ? "removed" : "added",
              text: line.slice(1),
            })),
          }}
        />
      )}
    </Card>
  );
}
