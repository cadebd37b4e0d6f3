import { fileLabel, filePath } from "../../api/files";
import { read } from "../../api/http";
import { ONCE, useReading } from "../../api/live";
import type { AuditRecord, Coordinate, Releases } from "../../api/types";
import { at, setQuery } from "../../components/here";
import { ValueChange } from "../../components/values";
import { Card } from "../../ui/card";
import { Field, matchesFilter } from "../../ui/fields";
import { Page } from "../../ui/page";
import { usePortion } from "../../ui/portion";
import { Shown } from "../../ui/shown";
import { Notice } from "../../ui/status";
import { Pager, Table } from "../../ui/table";
import { Time, fully, parseLocalTime } from "../../ui/time";
import { translateMessage } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { trimSentence } from "../policies/status";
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
import { findSettingField, listSettingEdits } from "./audit-settings";

const ACTIONS = ["secret.read", "file.", "change.", "token.", "group.", "user.", "login"];

/** The codes of the actions that the page has shown. The server knows them only by these. */
const seenActions = new Set<string>();

/** Returns the text and the codes of the actions whose names have it, or nothing if there are none. */
function findActions(text: string): string | undefined {
  const codes = text ? [...seenActions].filter((code) => matchesFilter(text, t.auditAction(code))) : [];
  return codes.length > 0 ? [text, ...codes].join() : undefined;
}

export function AuditPage({ query }: { query: URLSearchParams }) {
  const { who, action, codes, target, from = "", to = "", before } = Object.fromEntries(query);
  const [page, left] = useAuditSearch({
    who,
    action: codes ?? action,
    text: findSettingField(target) ?? target,
    from: parseLocalTime(from),
    to: parseLocalTime(to),
    before,
  });
  page.value?.records.forEach((record) => seenActions.add(record.action));
  const filter = (name: string, label: string, type = "text") => (
    <Field
      label={label}
      type={type}
      suggestions={name === "action" ? ACTIONS : undefined}
      initial={query.get(name) ?? ""}
      onChange={({ currentTarget: { value } }) =>
        setQuery({
          [name]: value.trim(),
          before: undefined,
          ...(name === "action" && { codes: findActions(value.trim()) }),
        })
      }
    />
  );
  return (
    <Page title={t.audit}>
      <div class="fields">
        {filter("who", t.author)}
        {filter("action", t.action)}
        {filter("target", t.target)}
        {filter("from", t.startTime, "datetime-local")}
        {filter("to", t.endTime, "datetime-local")}
      </div>
      {page.value?.retainedSince && (
        <Notice tone="warning">{t.historyRetainedSince(fully(new Date(page.value.retainedSince)))}</Notice>
      )}
      <Card>
        {left !== undefined && <p role="status">{t.recordsLeft(left)}</p>}
        <Shown of={page}>
          {({ records, before: older }) => (
            <>
              <Table
                dense
                rows={foldRollouts(records)}
                rowKey={({ number }) => number}
                portion={30}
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
              <Pager
                current={before}
                next={older?.toString()}
                onChange={(next) => setQuery({ before: next }, "push")}
              />
            </>
          )}
        </Shown>
      </Card>
    </Page>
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
