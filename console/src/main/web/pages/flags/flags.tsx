import { useMemo, useState } from "preact/hooks";
import { useEnvironment } from "../../api/estate";
import { editJson, useCurrentVersion, type Version } from "../../api/files";
import { invalidInput } from "../../api/http";
import { ONCE, useReading } from "../../api/live";
import { listFiles } from "../../api/names";
import { checkPermission } from "../../api/rights";
import type { Coordinate } from "../../api/types";
import { FreezeNotice } from "../../components/environment";
import { at, setQuery } from "../../components/here";
import { nameRules } from "../../components/new-file";
import { Tabs } from "../../components/tabs";
import { ProblemNotices } from "../../components/problems";
import { useCheck, useEditing } from "../../release/editing";
import { MergeNotice } from "../../release/merge-notice";
import { ReleaseBar } from "../../release/release-bar";
import { fromContentBody } from "../../text/content";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, openDialog } from "../../ui/dialog";
import { showFailure } from "../../ui/dialog-state";
import { Field, Filter, Select, matchesFilter } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { t } from "../../i18n/words";
import { listChangedFlags } from "../../flags/changes";
import { changeStatus, changeTitle } from "../changes/changes";
import { ProviderNotice } from "./provider-notice";
import { useFlagRequests } from "./requests";
import { FlagsByEnvironment } from "./environments";
import { EvaluateDialog } from "./evaluate";
import { FlagHistoryDialog, LastFlagChange, useFlagWrites } from "./history";
import {
  FLAG_FILE,
  editDescription,
  hasUnknownDefault,
  parseFlags,
  readDescription,
  type Flag,
  type FlagEdit,
} from "../../flags/model";
import { Serving, describeServing } from "../../flags/serving";
import { isOn, readRules, turnOff, turnOn, withRulesActive } from "../../flags/switch";
import { TargetingDialog } from "./targeting";

const NOTE_LENGTH_MAX = 200;
const EMPTY_FILE = '{\n  "flags": {\n  }\n}\n';

/** The flags of one application. Edits go into the draft of its `flags.json`, which is released like any file. */
export function FlagsPage({ env, query }: { env: string; query: URLSearchParams }) {
  const owners = useReading(
    env,
    async (signal) =>
      (await listFiles(env, signal)).filter(({ file }) => file === FLAG_FILE).map(({ application }) => application),
    ONCE,
  );
  const application = query.get("app") ?? owners.value?.[0] ?? "flags";
  const applications = [
    ...new Set([...(owners.value ?? []), ...(useEnvironment(env)?.applications ?? []), application]),
  ];
  const file = { environment: env, application, cluster: "default", file: FLAG_FILE };
  const current = useCurrentVersion(file);
  const tab = query.get("tab") === "environments" ? "environments" : "flags";
  return (
    <Page
      title={t.featureFlags}
      actions={
        <>
          <Select
            compact
            label={t.application}
            options={applications}
            value={application}
            onChange={(app) => setQuery({ app }, "push")}
          />
          <Button iconOnly icon="add" label={t.newApplication} onClick={() => openDialog(<NewApplicationDialog />)} />
          <Button icon="history" label={t.history} href={at.file(file, { tab: "releases" })} />
          <Button icon="edit" label={FLAG_FILE} href={at.file(file, { view: "text" })} />
        </>
      }
    >
      <Tabs
        chosen={tab}
        tabs={[
          { id: "flags", name: env },
          { id: "environments", name: t.allEnvironments },
        ]}
      />
      {tab === "flags" && <FreezeNotice env={env} />}
      {tab === "flags" && <ProviderNotice env={env} />}
      <ProblemNotices env={env} about={[file]} />
      <Shown of={owners}>
        {() =>
          tab === "environments" ? (
            <FlagsByEnvironment application={application} />
          ) : (
            <Shown of={current}>
              {(version) => (
                <FlagList key={application} file={file} current={version} initialFilter={query.get("q") ?? ""} />
              )}
            </Shown>
          )
        }
      </Shown>
    </Page>
  );
}

function FlagList({ file, current, initialFilter }: { file: Coordinate; current: Version; initialFilter: string }) {
  const editing = useEditing(file, current);
  const check = useCheck(editing);
  const [filter, setFilter] = useState(initialFilter);
  const { text } = editing.draft.content;
  const flags = useMemo(() => parseFlags(text), [text]);
  const released = useMemo(() => parseFlags(editing.draft.base.text), [editing.draft.base.text]);
  const blocked = checkPermission(file, "edit");
  const requests = useFlagRequests(file);
  const writes = useFlagWrites(file, current.release);
  if (!flags) return <Notice tone="warning">{t.notFlagFile}</Notice>;
  const changed = listChangedFlags(released, flags);

  const write = (...edits: FlagEdit[]) =>
    editing.apply(async (content) => {
      const request = { edits: edits.map(([path, json]) => ({ path: ["flags", ...path], json })) };
      return fromContentBody(await editJson(file, { ...content, text: content.text || EMPTY_FILE }, request));
    });
  const readTargeting = async (name: string) =>
    (await editJson(file, editing.draft.content, { read: ["flags", name, "targeting"] })).member ?? "";
  const edit = async (name: string, flag: Flag) =>
    openDialog(<TargetingDialog name={name} flag={flag} source={await readTargeting(name)} write={write} />);
  const toggle = async (name: string, flag: Flag) => {
    const source = flag.targeting ? await readTargeting(name) : "";
    if (isOn(flag)) return write(...turnOff(name, flag, source));
    const { edits, needsAudience } = turnOn(name, flag, source);
    if (!needsAudience) return write(...edits);
    const writeAndTurnOn = (...audience: FlagEdit[]) => write(...edits, ...audience);
    openDialog(
      <TargetingDialog
        name={name}
        flag={withRulesActive(flag)}
        source={readRules(flag, source)}
        write={writeAndTurnOn}
        notice={t.chooseAudience}
      />,
    );
  };
  return (
    <>
      <MergeNotice editing={editing} />
      {current.release === 0 && <Notice tone="active">{t.noFlagFile(file.environment, file.application)}</Notice>}
      <Card
        extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
        actions={
          <Button
            icon="add"
            label={t.newFlag}
            blocked={blocked}
            onClick={() => openDialog(<NewFlagDialog flags={flags} write={write} />)}
          />
        }
      >
        <Table
          dense
          rows={[...flags].filter(([name, flag]) => matchesFilter(filter, name, readDescription(flag)))}
          rowKey={([name]) => name}
          empty={t.noFlags}
          columns={[
            {
              title: t.flag,
              kind: "text",
              cell: ([name, flag]) => (
                <>
                  <strong>{name}</strong> {changed.includes(name) && <Pill tone="idle" label={t.notReleased} />}
                  {requests
                    .filter(({ names }) => names.includes(name))
                    .map(({ change }) => (
                      <a href={at.change(file.environment, change.id)}>
                        <Pill {...changeStatus(change)} hint={changeTitle(change)} />
                      </a>
                    ))}
                  {hasUnknownDefault(flag) && (
                    <Pill tone="failed" label={t.unknownDefault} hint={flag.defaultVariant ?? ""} />
                  )}
                  <small class="block">{readDescription(flag) || Object.keys(flag.variants).join(" · ")}</small>
                </>
              ),
            },
            {
              title: t.flagOn,
              cell: ([name, flag]) => (
                <button
                  type="button"
                  class="switch"
                  role="switch"
                  aria-label={name}
                  aria-checked={isOn(flag)}
                  disabled={Boolean(blocked)}
                  title={blocked}
                  onClick={() => void toggle(name, flag).catch(showFailure)}
                />
              ),
            },
            {
              title: t.serves,
              cell: ([name, flag]) => (
                <>
                  <Serving flag={flag} />
                  <ServingUntilRelease draft={flag} released={released?.get(name)} />
                </>
              ),
            },
            {
              title: t.lastChange,
              kind: "narrow soft",
              cell: ([name]) => <LastFlagChange name={name} writes={writes} />,
            },
            {
              kind: "actions",
              cell: ([name, flag]) => (
                <>
                  <Button label={t.targeting} blocked={blocked} onClick={() => edit(name, flag)} />
                  <Button
                    label={t.evaluate}
                    onClick={() =>
                      openDialog(<EvaluateDialog name={name} flag={flag} text={text} isDraft={editing.changed} />)
                    }
                  />
                  <Button
                    iconOnly
                    icon="history"
                    label={t.historyOf(name)}
                    onClick={() => openDialog(<FlagHistoryDialog file={file} name={name} />)}
                  />
                  <Button
                    iconOnly
                    icon="edit"
                    label={t.describeFlag(name)}
                    blocked={blocked}
                    onClick={() => openDialog(<DescriptionDialog name={name} flag={flag} write={write} />)}
                  />
                  <Button
                    iconOnly
                    icon="delete"
                    label={t.removeNamed(name)}
                    blocked={blocked}
                    onClick={() => write([[name], undefined])}
                  />
                </>
              ),
            },
          ]}
        />
      </Card>
      <ReleaseBar
        editing={editing}
        check={check}
        dialog={{
          defaultNote: changed.length > 0 ? t.flagNote(changed.join(", ")).slice(0, NOTE_LENGTH_MAX) : "",
          filePage: at.section(file.environment, "flags", { app: file.application }),
        }}
      />
    </>
  );
}

/** Says what users get until the draft is released, if that is something else. */
function ServingUntilRelease({ draft, released }: { draft: Flag; released: Flag | undefined }) {
  const serving = released && describeServing(released).join("; ");
  if (!serving || serving === describeServing(draft).join("; ")) return null;
  return <small class="block">{t.untilRelease(serving)}</small>;
}

/** Opens the empty flag list of an application, which its first release creates. */
function NewApplicationDialog() {
  return (
    <FormDialog
      title={t.newApplication}
      action={t.open}
      onSubmit={(values) => setQuery({ app: values.text("name") }, "push")}
    >
      <Field name="name" label={t.name} {...nameRules()} />
    </FormDialog>
  );
}

type WriteFlag = (edit: FlagEdit) => Promise<void>;

function DescriptionDialog({ name, flag, write }: { name: string; flag: Flag; write: WriteFlag }) {
  return (
    <FormDialog
      title={name}
      action={t.addToDraft}
      onSubmit={(values) => write(editDescription(name, flag, values.text("description")))}
    >
      <Field name="description" label={t.description} initial={readDescription(flag)} help={t.flagDescriptionHelp} />
    </FormDialog>
  );
}

function NewFlagDialog({ flags, write }: { flags: Map<string, Flag>; write: WriteFlag }) {
  const submit = (values: FormValues) => {
    const name = values.text("name");
    if (flags.has(name)) throw invalidInput(t.alreadyExists(name));
    const names = values.list("variants");
    const variants =
      names.length > 0 ? Object.fromEntries(names.map((variant) => [variant, variant])) : { on: true, off: false };
    const description = values.text("description");
    const flag = {
      state: "ENABLED",
      variants,
      defaultVariant: names[0] ?? "off",
      ...(description && { metadata: { description } }),
    };
    return write([[name], JSON.stringify(flag, null, 2)]);
  };
  return (
    <FormDialog title={t.newFlag} action={t.addToDraft} onSubmit={submit}>
      <Field name="name" required pattern=".*\S.*" label={t.name} />
      <Field name="description" label={t.description} placeholder={t.optional} help={t.flagDescriptionHelp} />
      <Field name="variants" label={t.variants} help={t.variantsHelp} />
    </FormDialog>
  );
}
