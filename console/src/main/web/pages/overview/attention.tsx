import { countApprovals, type Estate } from "../../api/estate";
import { describeFiles, fileLabel, locate } from "../../api/files";
import type { CrashInfo, StartFailureInfo } from "../../api/generated";
import { withQuery } from "../../api/http";
import { currentUser } from "../../api/rights";
import type { Change } from "../../api/types";
import { useReadStatus } from "../../api/read-status";
import { EnvironmentName } from "../../components/environment";
import { at } from "../../components/here";
import { rolloutStatus } from "../../components/rollouts";
import { useDrafts } from "../../components/drafts";
import { RollbackToTimeDialog } from "../../release/rollback-to-time";
import { openDialog } from "../../ui/dialog";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { Count, Pill, type Status } from "../../ui/status";
import { Table } from "../../ui/table";
import { Ago } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { changeStatus, changeTitle } from "../changes/changes";
import { policyStatus } from "../policies/status";
import { describeProgress, isProtectedWrite } from "../../ui/stages";
import type { Inventory } from "./inventory";

const NAMES_MAX = 3;

interface Item {
  status: Status;
  env: string;
  subject: string;
  detail: string;
  time?: string;
  action: string;
  to: string;
  /** Replaces the link. */
  run?: () => void;
}

interface Props {
  estate: Estate;
  inventory: Inventory[];
  /** Whether everything was read, and there is no problem. */
  mayBeClear: boolean;
}

/** Everything that waits for a person or is in progress, with one action for each. */
export function Attention({ estate, inventory, mayBeClear }: Props) {
  const drafts = useDrafts().map(({ file }): Item => ({
    status: { tone: "idle", label: t.draft },
    env: file.environment,
    subject: fileLabel(file),
    detail: t.draftLocation,
    action: t.edit,
    to: at.file(file),
  }));
  const items = [
    ...listFaults(estate),
    ...inventory.flatMap(listStartFailures),
    ...listPending(
      estate,
      inventory.flatMap(({ reviews }) => reviews),
    ),
    ...inventory.flatMap(listRestarts),
    ...inventory.flatMap(listCanaries),
    ...drafts,
  ];
  if (items.length === 0 && !mayBeClear) return null;
  return (
    <Card title={t.needsAttention} extra={items.length > 0 ? <Count of={items.length} /> : <AllClear />}>
      <Table
        dense
        rows={items}
        rowKey={({ to }) => to}
        portion={10}
        columns={[
          { kind: "narrow", cell: ({ status }) => <Pill {...status} /> },
          { kind: "narrow", cell: ({ env }) => <EnvironmentName name={env} /> },
          { kind: "text subject", cell: ({ subject }) => <strong>{subject}</strong> },
          { kind: "text soft", cell: ({ detail }) => detail },
          { kind: "narrow soft", cell: ({ time }) => time && <Ago at={time} /> },
          {
            kind: "actions",
            cell: ({ action, to, run }) => <Button label={action} href={run ? undefined : to} onClick={run} />,
          },
        ]}
      />
    </Card>
  );
}

function listFirst(names: string[]): string {
  const shown = names.slice(0, NAMES_MAX).join(", ");
  return names.length > NAMES_MAX ? `${shown} ${t.andMore(names.length - NAMES_MAX)}` : shown;
}

function AllClear() {
  const { loading, failure } = useReadStatus();
  return loading || failure ? null : <Pill tone="done" label={t.allClear} />;
}

function listPending({ environments, rejections, changes, rollouts, policies }: Estate, reviews: Change[]): Item[] {
  const isMine = ({ id, state, approvers }: Change) =>
    state === "REVIEW" &&
    reviews.some((other) => other.id === id) &&
    !approvers.includes(currentUser.value?.name ?? "");
  const describeApprovals = ({ environment, state, approvers, edits }: Estate["changes"][number]) => {
    const missing =
      countApprovals(
        environments.find(({ name }) => name === environment),
        edits,
      ) - approvers.length;
    return state === "REVIEW" && missing > 0 ? ` · ${t.needsApprovals(missing)}` : "";
  };
  return [
    ...rejections.map((rejection): Item => ({
      status: { tone: "failed", label: rejection.instances ? t.rejectedCount(rejection.instances) : t.rejectedEarlier },
      env: rejection.environment,
      subject: `${rejection.application} / ${rejection.file} r${rejection.release}`,
      detail: localize(rejection.reason),
      action: t.instances,
      to: at.file(
        { cluster: "default", ...rejection },
        { tab: "instances", state: "rejected", release: rejection.release },
      ),
    })),
    ...changes.map((change) => ({
      status: { ...changeStatus(change), ...(isMine(change) && !change.outdated && { label: t.reviewRequested }) },
      env: change.environment,
      subject: changeTitle(change) || t.change,
      detail: describeFiles(change.edits) + describeApprovals(change),
      time: change.created,
      action: t.review,
      to: at.change(change.environment, change.id),
    })),
    ...rollouts
      .filter((rollout) => !isProtectedWrite(rollout) || rollout.stage > 1)
      .map((rollout) => ({
        status: rolloutStatus(rollout),
        env: rollout.environment,
        subject: describeFiles(rollout.files),
        detail: [rollout.phase === "STAGE" && describeProgress(rollout), localize(rollout.reason) || rollout.message]
          .filter(Boolean)
          .join(" · "),
        time: rollout.created,
        action: t.open,
        to: at.rollout(rollout.environment, rollout.number),
      })),
    ...policies.map((policy) => ({
      status: policyStatus(policy),
      env: policy.environment,
      subject: `${policy.application} / ${policy.policy}`,
      detail: policy.key,
      time: policy.last?.time,
      action: t.review,
      to: at.policy(policy),
    })),
  ];
}

function describeCrash(crash: CrashInfo): Item {
  const { environment, application, location, release, releases, time } = crash;
  const status: Status = { tone: "failed", label: t.instancesDied(crash.died, crash.instances) };
  const common = { status, env: environment, subject: application, to: at.application(environment, application) };
  if (crash.sinceStart?.newVersion) return { ...common, detail: t.withNewVersion, action: t.open };
  return {
    ...common,
    detail: t.afterReleases(releases, location ? t.suspectRelease(fileLabel(location), release!) : t.unreadableRelease),
    time,
    action: t.rollBack,
    run: () =>
      openDialog(
        <RollbackToTimeDialog
          env={environment}
          app={application}
          time={time}
          shared={releases > 1 || location?.application !== application}
        />,
      ),
  };
}

function listFaults({ crashes, unsetSecrets }: Estate): Item[] {
  return [
    ...crashes.map(describeCrash),
    ...unsetSecrets.map(({ location, keys }): Item => ({
      status: { tone: "warning", label: t.secretNotSet },
      env: location.environment,
      subject: fileLabel(location),
      detail: listFirst(keys),
      action: t.edit,
      to: at.file(location, { key: keys[0] }),
    })),
  ];
}

/** The server lists a failure for a day. It is omitted once other releases run and no restart is pending. */
function listStartFailures({ env, counts, restarts }: Inventory): Item[] {
  const isSuperseded = ({ application, releases }: StartFailureInfo) =>
    !restarts.instances.some((instance) => instance.application === application) &&
    Object.entries(releases).some(([file, release]) => {
      const running = counts.filter((count) => count.application === application && count.file === file);
      return running.length > 0 && running.every((count) => count.release !== release);
    });
  return (restarts.startFailures ?? [])
    .filter((failure) => !isSuperseded(failure))
    .map(({ application, instance, cause, time }) => ({
      status: { tone: "failed", label: t.startFailed },
      env,
      subject: `${application} / ${instance}`,
      detail: cause,
      time,
      action: t.instances,
      to: withQuery(at.application(env, application), { tab: "instances" }),
    }));
}

function listRestarts({ env, restarts }: Inventory): Item[] {
  return [...new Set(restarts.instances.map(({ application }) => application))].map((app) => {
    const instances = restarts.instances.filter(({ application }) => application === app);
    const keys = instances
      .flatMap(({ files }) => files)
      .flatMap((file) => file.keys ?? [])
      .filter(({ effect }) => effect === "restart_required" || effect === "unknown")
      .map(({ key }) => key);
    return {
      status: { tone: "warning", label: t.keyEffect.restart_required },
      env,
      subject: app,
      detail: `${restarts.after ? "≥ " : ""}${t.instanceCount(instances.length)}: ${listFirst([...new Set(keys)])}`,
      action: t.instances,
      to: withQuery(at.application(env, app), { tab: "instances", effect: "restart_required" }),
    };
  });
}

function listCanaries({ env, canaries }: Inventory): Item[] {
  return canaries.map(({ rules, ...file }) => ({
    status: { tone: "active", label: t.canaryRules },
    env,
    subject: fileLabel(file),
    detail: t.canariesDiffer(listFirst(rules)),
    action: t.open,
    to: at.file(locate(env, file), { tab: "gray" }),
  }));
}
