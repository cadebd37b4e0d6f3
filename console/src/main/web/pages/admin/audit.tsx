import { useEffect, useState } from "preact/hooks";
import { fileLabel, filePath } from "../../api/files";
import { read } from "../../api/http";
import { ONCE, useReading } from "../../api/live";
import type { AuditRecord, Coordinate, Releases } from "../../api/types";
import { at, setQuery } from "../../components/here";
import { ValueChange } from "../../components/values";
import { Card } from "../../ui/card";
import { Field } from "../../ui/fields";
import { Page } from "../../ui/page";
import { usePortion } from "../../ui/portion";
import { Shown } from "../../ui/shown";
import { Notice } from "../../ui/status";
import { Pager, Table } from "../../ui/table";
import { Time, fully, parseLocalTime } from "../../ui/time";
import { translateMessage } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { trimSentence } from "../policies/status";
import { ACTIONS, toActionFilter } from "./audit-actions";
import {
  findAuditedAccess,
  foldRollouts,
  listAuditedFiles,
  toRolloutEvent,
  type AuditRow,
  type AuditedAccess,
  type AuditedFile,
} from "./audit-rows";
import { useAuditSearch } from "./audit-search";
import { listSettingEdits, toTextFilter } from "./audit-settings";

export function AuditPage({ query }: { query: URLSearchParams }) {
  const { who, action = "", target = "", from = "", to = "", before } = Object.fromEntries(query);
  const [page, left] = useAuditSearch({
    who,
    action: toActionFilter(action) || undefined,
    text: toTextFilter(target) || undefined,
    from: parseLocalTime(from),
    to: parseLocalTime(to),
    before,
  });
  const [rows, more] = usePortion(foldRollouts(page.value?.records ?? []), 30);
  const actions = [...new Set(ACTIONS.map(t.auditAction))].sort();
  return (
    <Page title={t.audit}>
      <div class="fields">
        <Filter query={query} name="who" label={t.author} />
        <Filter query={query} name="action" label={t.action} suggestions={actions} />
        <Filter query={query} name="target" label={t.target} />
        <Filter query={query} name="from" label={t.startTime} type="datetime-local" />
        <Filter query={query} name="to" label={t.endTime} type="datetime-local" />
      </div>
      {page.value?.retainedSince && (
        <Notice tone="warning">{t.historyRetainedSince(fully(new Date(page.value.retainedSince)))}</Notice>
      )}
      <Card>
        {left !== undefined && <p role="status">{t.recordsLeft(left)}</p>}
        <Shown of={page}>
          {({ before: older }) => (
            <>
              <Table
                dense
                rows={rows}
                rowKey={({ number }) => number}
                empty={target ? t.noAuditHits : t.nothingThen}
                columns={[
                  { title: t.time, kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
                  { title: t.author, kind: "narrow", cell: (record) => record.who },
                  {
                    title: t.action,
                    kind: "narrow",
                    cell: ({ action, rollout }) =>
                      rollout ? (
                        <a href={at.rollout(rollout.env, rollout.number)}>{t.rollout(rollout.number)}</a>
                      ) : (
                        <span title={action}>{t.auditAction(action)}</span>
                      ),
                  },
                  {
                    title: t.target,
                    kind: "text",
                    cell: (row) => {
                      const access = findAuditedAccess(row);
                      return access ? <AccessTarget id={row.target} {...access} /> : <Target row={row} />;
                    },
                  },
                ]}
              />
              {more}
              <Pager
                current={before}
                next={more ? undefined : older?.toString()}
                onChange={(next) => setQuery({ before: next }, "push")}
              />
            </>
          )}
        </Shown>
      </Card>
    </Page>
  );
}

interface FilterProps {
  query: URLSearchParams;
  name: string;
  label: string;
  type?: string;
  suggestions?: string[];
}

/** A field that sets a parameter of the address, and follows it when a link or the Back button changes it. */
function Filter({ query, name, type = "text", ...field }: FilterProps) {
  const applied = query.get(name) ?? "";
  const [text, setText] = useState(applied);
  useEffect(() => setText(applied), [applied]);
  return (
    <Field
      {...field}
      type={type}
      value={text}
      onInput={({ currentTarget }) => setText(currentTarget.value)}
      onChange={({ currentTarget }) => setQuery({ [name]: currentTarget.value.trim(), before: undefined })}
    />
  );
}

/** Shows a name in place of a token's id, which is in the tooltip. */
function AccessTarget({ id, name, login, detail }: AuditedAccess & { id: string }) {
  const granted = login && [
    translate(t.loginSources, login.source),
    translate(t.tokenRoles, login.role),
    ...login.groups,
  ];
  return (
    <>
      <span title={id}>{name}</span>
      <small class="block">
        {granted?.filter(Boolean).join(" · ") ?? translate(t.tokenRoles, detail, translateMessage(detail))}
      </small>
    </>
  );
}

function Target({ row }: { row: AuditRow }) {
  const [files, more] = usePortion(listAuditedFiles(row), 5);
  const [env = "", id, ...others] = row.target.split("/");
  const isChange = row.action.startsWith("change.") && id && others.length === 0;
  const settings = listSettingEdits(row);
  return (
    <>
      {files.map((named) => (
        <FileLink record={row} {...named} />
      ))}
      {more}
      {files.length === 0 && (isChange ? <a href={at.change(env, id)}>{row.target}</a> : row.target)}
      {settings.map(({ label, ...values }) => (
        <small class="block" title={row.detail}>
          {label}: <ValueChange {...values} />
        </small>
      ))}
      {settings.length === 0 && (
        <small class="block">
          {row.rollout
            ? row.detail
            : row.action.startsWith("tune.")
              ? trimSentence(row.detail)
              : translateMessage(row.detail)}
        </small>
      )}
      {row.rollout && <RolloutSteps steps={row.rollout.steps} />}
    </>
  );
}

function FileLink({ record, file, release: named, rest }: AuditedFile & { record: AuditRecord }) {
  const writesRelease = /^(file\.(publish|rollback)|gray\.publish|tune\.apply)$/.test(record.action);
  const found = useReading(
    writesRelease ? record.number : undefined,
    (signal) => findRelease(file, record.revision, signal),
    ONCE,
  ).value;
  const release = named ?? found;
  return (
    <div class="audited-file">
      <a href={at.file(file, { tab: "releases", to: release })}>
        {file.environment} / {fileLabel(file)} {release && <strong>r{release}</strong>}
      </a>{" "}
      <small>{rest === "deleted" ? t.keyRemoved : rest}</small>
    </div>
  );
}

/** A direct release shares its revision with its audit record, which does not name it. The copies for canary rules come after it. */
async function findRelease(file: Coordinate, revision: number, signal: AbortSignal): Promise<number | undefined> {
  let before: number | undefined;
  let first: number | undefined;
  do {
    const page: Releases = await read(`${filePath(file)}/releases`, {
      query: { cluster: file.cluster, limit: before ? 100 : 10, before },
      signal,
    });
    for (const each of page.releases) {
      if (each.revision < revision) return first;
      if (each.revision === revision) first = each.release;
    }
    before = page.before ?? undefined;
  } while (before);
  return first;
}

function RolloutSteps({ steps }: { steps: AuditRecord[] }) {
  const describe = (step: AuditRecord) => {
    const event = toRolloutEvent(step);
    return translate(
      {
        ...t.phases,
        ROLLING_BACK: t.phases.ABORTING,
        ROLLED_BACK: t.stoppedOrUndone,
        START: t.rolloutStarted,
        PAUSE: t.paused,
        RESUME: t.resume,
      },
      event.toUpperCase().replace("-", "_"),
      event,
    );
  };
  // The start and the end are recorded for the rollout, and again for its files.
  const distinct = steps.filter((step, i) => step.revision !== steps[i - 1]?.revision);
  return (
    <details class="soft">
      <summary>
        {describe(steps.at(-1)!)} · {t.stepCount(distinct.length)}
      </summary>
      {distinct.map((step) => (
        <div>
          <Time at={step.time} /> {describe(step)} · {step.who}{" "}
          {!["file.rollout", "rollout.start"].includes(step.action) && translateMessage(step.detail)}
        </div>
      ))}
    </details>
  );
}
