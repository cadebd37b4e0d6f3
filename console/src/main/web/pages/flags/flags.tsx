import { useState } from "preact/hooks";
import { useEnvironment } from "../../api/estate";
import { useCurrentVersion, type Version } from "../../api/files";
import { toProblem } from "../../api/http";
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
import { FLAG_FILE, hasUnknownDefault, type Flag, type FlagEdit } from "../../flags/model";
import { editFlags, useFlags } from "../../flags/server";
import { Serving, describeServing } from "../../flags/serving";
import { TargetingDialog } from "./targeting";
import { FlagFindings, FlagResultsDialog, FlagUses, MissingFlags, useFlagUsage } from "./usage";

const NOTE_LENGTH_MAX = 200;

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
      {tab === "flags" && <ProviderNotice env={env} />}
    </Page>
  );
}

function FlagList({ file, current, initialFilter }: { file: Coordinate; current: Version; initialFilter: string }) {
  const editing = useEditing(file, current);
  const check = useCheck(editing);
  const [filter, setFilter] = useState(initialFilter);
  const { text } = editing.draft.content;
  const draft = useFlags(file, editing.draft.content);
  const released = useFlags(file, editing.draft.base).value?.flags;
  const usage = useFlagUsage(file);
  const blocked = checkPermission(file, "edit");
  const requests = useFlagRequests(file);
  const writes = useFlagWrites(file, current.release);
  if (!draft.value) return <Shown of={draft}>{() => null}</Shown>;
  const { flags } = draft.value;
  if (!flags) return <Notice tone="warning">{t.notFlagFile}</Notice>;
  const changed = released ? listChangedFlags(released, flags) : [];
  const findReleased = (flag: Flag) => released?.find(({ name }) => name === flag.name);

  const write = (...edits: FlagEdit[]) => editing.apply((content) => editFlags(file, content, edits));
  const toggle = async (flag: Flag) => {
    if (flag.state === "on" && !flag.offVariant) return openDialog(<OffVariantDialog flag={flag} write={write} />);
    if (flag.state === "on") return write({ flag: flag.name, action: "off" });
    const on = { flag: flag.name, action: "on" };
    try {
      await editFlags(file, editing.draft.content, [on]);
    } catch (failure) {
      if (!["INVALID_ARGUMENT", "FAILED_PRECONDITION"].includes(toProblem(failure).code)) throw failure;
      const writeAndTurnOn = (...audience: FlagEdit[]) => write(...audience, on);
      return openDialog(<TargetingDialog flag={flag} write={writeAndTurnOn} notice={t.chooseAudience} />);
    }
    return write(on);
  };
  return (
    <>
      <MergeNotice editing={editing} />
      <FlagFindings findings={usage.value?.findings} />
      {current.release === 0 && <Notice tone="active">{t.noFlagFile(file.environment, file.application)}</Notice>}
      <Card
        extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
        actions={
          <Button
            icon="add"
            label={t.newFlag}
            blocked={blocked}
            onClick={() => openDialog(<NewFlagDialog write={write} />)}
          />
        }
      >
        <Table
          dense
          rows={flags
            .filter(({ name, description }) => matchesFilter(filter, name, description))
            .map((flag) => [flag.name, flag] as const)}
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
                    <Pill tone="failed" label={t.unknownDefault} hint={flag.defaultVariant} />
                  )}
                  <small class="block">{flag.description || flag.variants.join(" · ")}</small>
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
                  aria-checked={flag.state === "on"}
                  disabled={Boolean(blocked)}
                  title={blocked}
                  onClick={() => void toggle(flag).catch(showFailure)}
                />
              ),
            },
            {
              title: t.serves,
              cell: ([, flag]) => (
                <>
                  <Serving flag={flag} />
                  <ServingUntilRelease draft={flag} released={findReleased(flag)} />
                </>
              ),
            },
            {
              title: t.flagLastUsed,
              kind: "narrow soft",
              cell: ([name]) => <FlagUses name={name} usage={usage.value} />,
            },
            {
              title: t.lastChange,
              kind: "narrow soft",
              cell: ([name]) => <LastFlagChange name={name} names={flags.map((flag) => flag.name)} writes={writes} />,
            },
            {
              kind: "actions",
              cell: ([name, flag]) => (
                <>
                  <Button
                    label={t.targeting}
                    blocked={blocked}
                    onClick={() => openDialog(<TargetingDialog flag={flag} write={write} />)}
                  />
                  <Button
                    label={t.flagResults}
                    onClick={() => openDialog(<FlagResultsDialog file={file} flag={findReleased(flag) ?? flag} />)}
                  />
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
                    onClick={() => write({ flag: name, action: "remove" })}
                  />
                </>
              ),
            },
          ]}
        />
      </Card>
      <MissingFlags usage={usage} />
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
      onSubmit={(values) => write({ flag: name, action: "describe", value: values.text("description") })}
    >
      <Field name="description" label={t.description} initial={flag.description} help={t.flagDescriptionHelp} />
    </FormDialog>
  );
}

function OffVariantDialog({ flag, write }: { flag: Flag; write: WriteFlag }) {
  const [variant, setVariant] = useState(flag.variants[0] ?? "");
  return (
    <FormDialog
      title={flag.name}
      action={t.addToDraft}
      onSubmit={() => write({ flag: flag.name, action: "off", variant })}
    >
      <Select label={t.chooseOffVariant} options={flag.variants} value={variant} onChange={setVariant} />
    </FormDialog>
  );
}

function NewFlagDialog({ write }: { write: WriteFlag }) {
  const submit = (values: FormValues) =>
    write({
      flag: values.text("name"),
      action: "create",
      value: values.text("description"),
      variants: values.list("variants"),
    });
  return (
    <FormDialog title={t.newFlag} action={t.addToDraft} onSubmit={submit}>
      <Field name="name" required pattern=".*\S.*" label={t.name} />
      <Field name="description" label={t.description} placeholder={t.optional} help={t.flagDescriptionHelp} />
      <Field name="variants" label={t.variants} help={t.variantsHelp} />
    </FormDialog>
  );
}
