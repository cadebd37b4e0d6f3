import { useEstate } from "../../api/estate";
import { countProblems, useProblems } from "../../api/problems";
import { checkPermission } from "../../api/rights";
import { FreezeNotice, useEnvironmentNames } from "../../components/environment";
import { at } from "../../components/here";
import { NewFileDialog } from "../../components/new-file";
import { ProblemCard, ProblemNotices } from "../../components/problems";
import { exportPath } from "../../transfer/archive";
import { CloneDialog, ImportDialog } from "../../transfer/import";
import { Button } from "../../ui/button";
import { openDialog } from "../../ui/dialog";
import { Menu } from "../../ui/menu";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice } from "../../ui/status";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { StartPage } from "../start";
import { RecentWrites } from "../timeline/writes";
import { Attention } from "./attention";
import { useInventory } from "./inventory";
import { ApplicationMatrix } from "./matrix";

/** What needs attention, and all applications by environment. */
export function OverviewPage({ env }: { env: string }) {
  const estate = useEstate();
  const environments = useEnvironmentNames();
  const inventory = useInventory(environments);
  const problems = useProblems();
  const count = problems.value && countProblems(problems.value);
  const checked = count === 0 && !problems.problem && inventory.value !== undefined && !inventory.problem;
  if (estate.value?.environments.length === 0 && !count) return <StartPage env="" />;
  const isNew = inventory.value?.every(({ counts }) => counts.length === 0);
  return (
    <Page title={t.overview} actions={<CreateButtons env={env} />}>
      <ProblemCard of={problems} />
      <Shown of={estate}>
        {(now) => (
          <>
            {isNew && (
              <Notice tone="active" action={<Button label={t.getStarted} href={at.start} />}>
                {t.noInstances}
              </Notice>
            )}
            {now.gaps?.map((gap) => (
              <Notice tone="warning">{localize(gap)}</Notice>
            ))}
            <Attention estate={now} inventory={inventory.value ?? []} mayBeClear={checked && !now.gaps?.length} />
            <ApplicationMatrix env={env} environments={environments} inventory={inventory} portion={12} />
            <RecentWrites env={env} environments={environments} />
          </>
        )}
      </Shown>
    </Page>
  );
}

export function ApplicationsPage({ env }: { env: string }) {
  return (
    <Page
      title={env}
      actions={
        <>
          <CreateButtons env={env} />
          <Menu>
            <Button
              icon="copy"
              label={t.cloneEnvironment}
              blocked={checkPermission({}, "edit")}
              onClick={() => openDialog(<CloneDialog env={env} />)}
            />
            <Button icon="download" label={t.exportZip} href={exportPath(env)} />
          </Menu>
        </>
      }
    >
      <FreezeNotice env={env} />
      <ProblemNotices env={env} about={[]} />
      <ApplicationMatrix env={env} environments={[env]} inventory={useInventory([env])} portion={50} />
    </Page>
  );
}

/** Imports files or starts a new one, in an application or in a new one. */
export function CreateButtons({ env, app }: { env: string; app?: string }) {
  const scope = { environment: env, application: app };
  const blocked = checkPermission(scope, "edit");
  const title = app ? t.newFile : t.newApplication;
  return (
    <>
      <Button
        icon="upload"
        label={t.importFiles}
        blocked={blocked}
        onClick={() => openDialog(<ImportDialog initial={scope} />)}
      />
      <Button
        icon="add"
        kind="primary"
        label={title}
        blocked={blocked}
        onClick={() => openDialog(<NewFileDialog title={title} initial={scope} />)}
      />
    </>
  );
}
