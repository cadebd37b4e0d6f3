import { fileLabel, filePath } from "../api/files";
import type { CatalogInfo } from "../api/generated";
import { api, read } from "../api/http";
import { mutate, useLive } from "../api/live";
import { checkPermission } from "../api/rights";
import type { ListedFile, Policy, Releases, Rollout, UnusedKeys } from "../api/types";
import { readElement, update } from "../api/updates";
import { ConnectGuide } from "../components/connect";
import { FreezeNotice } from "../components/environment";
import { FileTable, useFiles } from "../components/files";
import { at, go } from "../components/here";
import { Instances, UnreachableNotices, useCounts } from "../components/instances";
import { RolloutTable } from "../components/rollouts";
import { RollbackDialog } from "../release/rollback-dialog";
import { exportPath } from "../transfer/archive";
import { CloneDialog } from "../transfer/import";
import { RenameDialog } from "../transfer/rename";
import { RestartButton, RestartNotices } from "../components/restarts";
import { Button } from "../ui/button";
import { Card } from "../ui/card";
import { applyEdit } from "../ui/conflicts";
import { FormDialog, confirmAction, openDialog } from "../ui/dialog";
import { Field } from "../ui/fields";
import { FormValues } from "../ui/form";
import { Menu } from "../ui/menu";
import { Tabs } from "../components/tabs";
import { ProblemNotices } from "../components/problems";
import { Page } from "../ui/page";
import { Shown } from "../ui/shown";
import { Notice } from "../ui/status";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { showToast } from "../ui/toast";
import { t } from "../i18n/words";
import { CompareButton } from "./compare/compare";
import { wasCurrent } from "./file/history";
import { CreateButtons } from "./overview/overview";
import { PolicyTable } from "./policies/policies";

/** An application in one environment: its files, its instances, and the keys that none of them reads. */
export function ApplicationPage({ env, app, query }: { env: string; app: string; query: URLSearchParams }) {
  const tab = query.get("tab") ?? "files";
  const instances = useCounts(env, app);
  const listing = useFiles(env, app);
  const files = listing.value?.files ?? [];
  const details = useLive<CatalogInfo>(api`envs/${env}/apps/${app}`, {}, 60).value;
  const describe = async () =>
    openDialog(<DetailsDialog env={env} app={app} details={await read(api`envs/${env}/apps/${app}`)} />);
  const remove = () =>
    confirmAction({
      action: t.deleteApplication,
      effect: t.deleteApplicationEffect,
      run: () => mutate("DELETE", api`envs/${env}/apps/${app}`).then(() => go(at.environment(env))),
    });
  const actions = (
    <>
      <CompareButton env={env} scope={{ application: app }} />
      <CreateButtons env={env} app={app} />
      <Menu>
        <RestartButton env={env} app={app} />
        <Button icon="history" label={t.timeline} href={at.story(env, app)} />
        <Button
          icon="edit"
          label={t.editDetails}
          blocked={checkPermission({ environment: env, application: app }, "admin")}
          onClick={describe}
        />
        <Button
          icon="edit"
          label={t.renameApplication}
          blocked={checkPermission({ environment: env, application: app }, "admin")}
          onClick={() => openDialog(<RenameDialog env={env} app={app} />)}
        />
        <Button
          icon="copy"
          label={t.clone}
          disabled={files.length === 0}
          blocked={checkPermission({}, "edit")}
          onClick={() => openDialog(<CloneDialog env={env} app={app} />)}
        />
        <Button icon="download" label={t.exportZip} href={exportPath(env, app)} />
        <Button
          icon="delete"
          kind="danger"
          label={t.deleteApplication}
          blocked={
            checkPermission({ environment: env, application: app }, "admin") ?? (files.length > 0 && t.deleteFilesFirst)
          }
          onClick={remove}
        />
      </Menu>
    </>
  );
  return (
    <Page
      title={app}
      crumbs={[{ name: env, to: at.environment(env) }]}
      status={<small>{[details?.owner, details?.description].filter(Boolean).join(" · ")}</small>}
      actions={actions}
    >
      <Tabs
        chosen={tab}
        tabs={[
          { id: "files", name: t.files, count: files.length },
          { id: "instances", name: t.instances, count: instances.value?.count },
          { id: "unused", name: t.unusedKeys },
          { id: "deleted", name: t.deletedFiles },
        ]}
      />
      <FreezeNotice env={env} />
      <ProblemNotices env={env} about={[{ application: app }]} withAdvice />
      <RestartNotices env={env} app={app} />
      <UnreachableNotices of={instances.value} />
      {tab === "files" && (
        <Card>
          <Shown of={listing}>{() => <FileTable files={files} counts={instances.value?.counts} />}</Shown>
        </Card>
      )}
      {tab === "files" && <Activity env={env} app={app} />}
      {tab === "instances" && (
        <Shown of={instances}>
          {({ count }) =>
            count > 0 ? (
              <Instances env={env} app={app} query={query} />
            ) : (
              <Card padded title={t.waitingForInstance}>
                <ConnectGuide env={env} app={app} />
              </Card>
            )
          }
        </Shown>
      )}
      {tab === "unused" && <UnusedKeyList env={env} app={app} />}
      {tab === "deleted" && <DeletedFiles env={env} app={app} />}
    </Page>
  );
}

function Activity({ env, app }: { env: string; app: string }) {
  const isOwn = ({ application }: { application: string }) => application === app;
  const policies = useLive<{ policies: Policy[] }>(api`envs/${env}/tune`, {}, 15).value?.policies.filter(isOwn) ?? [];
  const rollouts =
    useLive<{ rollouts: Rollout[] }>(api`envs/${env}/rollouts`, {}, 15).value?.rollouts.filter(({ files }) =>
      files.some(isOwn),
    ) ?? [];
  return (
    <>
      {policies.length > 0 && (
        <Card title={t.tuning}>
          <PolicyTable policies={policies} />
        </Card>
      )}
      {rollouts.length > 0 && (
        <Card title={t.recentRollouts} actions={<Button icon="history" label={t.timeline} href={at.story(env, app)} />}>
          <RolloutTable rollouts={rollouts.slice(0, 5)} />
        </Card>
      )}
    </>
  );
}

function DetailsDialog({ env, app, details }: { env: string; app: string; details: CatalogInfo }) {
  const path = api`envs/${env}/apps/${app}`;
  const save = async (values: FormValues) => {
    const edited = { owner: values.text("owner"), description: values.text("description") };
    await update(
      readElement(path, (info: CatalogInfo) => info),
      (current, ifMatch) => {
        const { owner, description } = applyEdit(current, { shown: details, edited, values });
        return mutate("PUT", path, { body: { owner, description }, ifMatch });
      },
    );
    showToast(t.saved);
  };
  return (
    <FormDialog title={app} action={t.save} onSubmit={save}>
      <Field name="owner" label={t.owner} initial={details.owner} />
      <Field name="description" label={t.description} initial={details.description} />
    </FormDialog>
  );
}

function UnusedKeyList({ env, app }: { env: string; app: string }) {
  return (
    <Card>
      <Notice tone="warning">{t.unusedHelp}</Notice>
      <Shown of={useLive<UnusedKeys>(api`envs/${env}/apps/${app}/unused-keys`, {}, 30)}>
        {({ instances, keys }) => (
          <Table
            rows={instances > 0 ? keys : []}
            empty={instances > 0 ? t.allRead : t.noReadReports}
            columns={[
              {
                title: t.key,
                cell: (row) => (
                  <a href={at.file({ environment: env, application: app, ...row }, { key: row.key })}>
                    <code>{row.key}</code>
                  </a>
                ),
              },
              { title: t.file, cell: (row) => fileLabel({ application: app, ...row }) },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

async function restore(file: ListedFile): Promise<void> {
  const { releases } = await read<Releases>(`${filePath(file)}/releases`, { query: { cluster: file.cluster } });
  const last = releases.find(wasCurrent);
  if (last) openDialog(<RollbackDialog file={file} from={0} to={last.release} />);
  else go(at.file(file, { tab: "releases" }));
}

function DeletedFiles({ env, app }: { env: string; app: string }) {
  return (
    <Card>
      <Shown of={useLive<{ files: ListedFile[] }>(api`envs/${env}/apps/${app}/files`, { deleted: true }, 30)}>
        {({ files }) => (
          <Table
            rows={files}
            empty={t.noDeletedFiles}
            columns={[
              { title: t.file, cell: (file) => <a href={at.file(file)}>{fileLabel(file)}</a> },
              {
                title: t.lastChange,
                kind: "soft",
                cell: ({ author, time }) => (
                  <>
                    {author}, <Ago at={time} />
                  </>
                ),
              },
              {
                kind: "actions",
                cell: (file) => (
                  <Button label={t.restore} blocked={checkPermission(file, "rollback")} onClick={() => restore(file)} />
                ),
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}
