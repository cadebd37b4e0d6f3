import { filePath, useCurrentVersion, type Version } from "../../api/files";
import { useLive } from "../../api/live";
import { checkAdministrator, checkPermission } from "../../api/rights";
import type { CanaryRule, Coordinate, ListedFile } from "../../api/types";
import { FreezeNotice } from "../../components/environment";
import { FileTable, applicationCrumbs, useFiles } from "../../components/files";
import { at } from "../../components/here";
import { Delivery, Instances, UnreachableNotices, useCounts } from "../../components/instances";
import { NewFileDialog } from "../../components/new-file";
import { RestartNotices } from "../../components/restarts";
import { describeHolder, useRolloutOf } from "../../components/rollouts";
import { downloadContent, pickFiles, readUpload } from "../../components/transfer";
import { openDrafts } from "../../components/drafts";
import { RollbackDialog } from "../../release/rollback-dialog";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { openDialog } from "../../ui/dialog";
import { Menu } from "../../ui/menu";
import { Tabs } from "../../components/tabs";
import { ProblemNotices } from "../../components/problems";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { t } from "../../i18n/words";
import { CompareButton } from "../compare/compare";
import { CanaryRules } from "./canary";
import { FileContent } from "./content";
import { FileHistory } from "./history";
import { Importers, useImporters } from "./importers";
import { FileSettingsForm } from "./settings";
import type { FileSource } from "../../api/generated";

/** A file: its content, history, instances, canary rules, overlays and settings. */
export function FilePage({ file, query }: { file: Coordinate; query: URLSearchParams }) {
  const { environment: env, application: app, cluster } = file;
  const tab = query.get("tab") ?? "content";
  const current = useCurrentVersion(file);
  const release = current.value?.release ?? 0;
  const instances = useCounts(env, app, file).value;
  const importers = useImporters(file);
  const canary = useLive<{ rules: CanaryRule[] }>(release ? `${filePath(file)}/gray` : undefined, { cluster });
  const rules = canary.value?.rules ?? [];
  const listing = useFiles(env, app);
  const overlays = listing.value?.files.filter((other) => other.file === file.file) ?? [];
  const rollout = useRolloutOf([file]);
  const rejected = instances?.counts.some((count) => count.release === release && count.state === "rejected");
  const tabs = [
    { id: "content", name: t.content },
    { id: "releases", name: t.history },
    { id: "instances", name: t.instances, count: instances && instances.count + importers.length },
    { id: "gray", name: t.canaryRules, count: rules.length },
    { id: "overlays", name: t.overlays, count: overlays.filter((other) => other.cluster !== "default").length },
    { id: "settings", name: t.settings },
  ];
  return (
    <Page
      title={file.file}
      crumbs={[...applicationCrumbs(env, app), ...(cluster === "default" ? [] : [{ name: cluster }])]}
      status={
        current.value &&
        (release ? (
          <Delivery file={file} counts={instances?.counts ?? []} release={release} />
        ) : (
          <Pill tone="idle" label={t.notReleased} />
        ))
      }
      actions={current.value && <FileActions file={file} current={current.value} />}
    >
      <Tabs tabs={tabs} chosen={tab} />
      <FreezeNotice env={env} />
      <ProblemNotices env={env} about={[file]} />
      <RestartNotices env={env} app={app} />
      <UnreachableNotices of={instances} />
      {rollout && (
        <Notice tone="active" action={<Button label={t.open} href={at.rollout(env, rollout.number)} />}>
          {describeHolder(rollout)}
        </Notice>
      )}
      {tab === "content" && <SourceNotice file={file} />}
      {rejected && !rollout && <Notice tone="failed">{t.rejectedStillPublished}</Notice>}
      {tab === "content" && rules.length > 0 && (
        <Notice tone="active" action={<Button label={t.open} href={at.file(file, { tab: "gray" })} />}>
          {t.canaryActive}
        </Notice>
      )}
      {tab === "content" && (
        <Shown of={current}>{(version) => <FileContent file={file} current={version} query={query} />}</Shown>
      )}
      {tab === "releases" && <FileHistory file={file} query={query} />}
      {tab === "instances" && importers.length > 0 && <Importers env={env} importers={importers} />}
      {tab === "instances" && (importers.length === 0 || instances?.count !== 0) && (
        <Instances env={env} app={app} file={file} query={query} />
      )}
      {tab === "gray" && (
        <Shown<unknown> of={release ? canary : current}>
          {() => <CanaryRules file={file} stable={release} rules={rules} />}
        </Shown>
      )}
      {tab === "overlays" && <Shown of={listing}>{() => <Overlays file={file} overlays={overlays} />}</Shown>}
      {tab === "settings" && <FileSettingsForm file={file} />}
    </Page>
  );
}

/** Says that a pipeline feeds the file, and which values it does not overwrite. */
function SourceNotice({ file }: { file: Coordinate }) {
  const fed = useLive<FileSource>(`${filePath(file)}/source`, { cluster: file.cluster }, 30).value;
  return (
    <>
      {fed?.source && <Notice tone="active">{t.fedBySource(fed.source, fed.origin ?? file.file)}</Notice>}
      {fed && fed.emergencyKeys.length > 0 && (
        <Notice tone="warning">{t.emergencyKept(fed.emergencyKeys.join(", "))}</Notice>
      )}
      {fed?.source && fed.rollbackKeys && fed.rollbackKeys.length > 0 && (
        <Notice tone="warning">{t.rollbackKept(fed.rollbackKeys.join(", "))}</Notice>
      )}
    </>
  );
}

function FileActions({ file, current }: { file: Coordinate; current: Version }) {
  const upload = async () => {
    const [picked] = await pickFiles(false);
    if (picked) openDrafts([{ file, base: current, content: await readUpload(picked) }]);
  };
  const absent = current.release === 0;
  return (
    <>
      <CompareButton
        env={file.environment}
        scope={{ application: file.application, cluster: file.cluster, file: file.file }}
      />
      <Menu>
        <Button icon="upload" label={t.upload} blocked={checkPermission(file, "edit")} onClick={upload} />
        <Button icon="access" label={t.reviewAccess} blocked={checkAdministrator()} href={at.accessReview(file)} />
        <Button
          icon="download"
          label={t.download}
          disabled={absent}
          onClick={() => downloadContent(file.file, current)}
        />
        <Button
          icon="delete"
          kind="danger"
          label={t.deleteFile}
          disabled={absent}
          blocked={checkPermission(file, "edit")}
          onClick={() => openDialog(<RollbackDialog file={file} from={current.release} to={0} />)}
        />
      </Menu>
    </>
  );
}

function Overlays({ file, overlays }: { file: Coordinate; overlays: ListedFile[] }) {
  return (
    <Card
      extra={<small>{t.overlayHelp}</small>}
      actions={
        <Button
          icon="add"
          label={t.newOverlay}
          blocked={checkPermission(file, "edit")}
          onClick={() => openDialog(<NewFileDialog title={t.newOverlay} initial={{ ...file, cluster: "" }} />)}
        />
      }
    >
      <FileTable files={overlays} />
    </Card>
  );
}
