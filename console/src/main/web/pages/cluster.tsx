import { useHealth } from "../api/health";
import { api } from "../api/http";
import { mutate } from "../api/live";
import { isSilent } from "../api/members";
import { useProblems } from "../api/problems";
import { checkAdministrator } from "../api/rights";
import type { Member } from "../api/types";
import { ProblemCard } from "../components/problems";
import { Button } from "../ui/button";
import { Card, Stat } from "../ui/card";
import { confirmAction } from "../ui/dialog";
import { Page } from "../ui/page";
import { Shown } from "../ui/shown";
import { Pill } from "../ui/status";
import { Table } from "../ui/table";
import { t } from "../i18n/words";

const FREE_DISK_WARNING = 0.15;

export function ServersPage() {
  const health = useHealth(2);
  const problems = useProblems();
  const blocked = checkAdministrator();
  const transfer = (to: string) =>
    confirmAction({
      action: t.transferLeadership,
      effect: t.transferEffect(to),
      run: () => mutate("POST", api`cluster/transfer`, { body: { to } }),
    });
  return (
    <Page
      title={t.servers}
      actions={<Button icon="download" label={t.downloadBackup} blocked={blocked} href={api`cluster/snapshot`} />}
    >
      <ProblemCard of={problems} withAdvice />
      <Shown of={health}>
        {({ cluster, members, spare }) => (
          <>
            <div class="fields">
              <Stat label={t.roles.leader} value={cluster.leader ?? t.noLeader}>
                {t.position(cluster.term, cluster.revision)}
              </Stat>
              <Stat label={t.faultTolerance} value={spare}>
                {spare === 0 && t.noFaultTolerance}
              </Stat>
            </div>
            <Card>
              <Table
                rows={members}
                rowKey={({ id }) => id}
                columns={[
                  {
                    title: t.node,
                    cell: ({ id, apiAddress }) => (
                      <>
                        <strong>{id}</strong>
                        <small class="block">{apiAddress}</small>
                      </>
                    ),
                  },
                  {
                    title: t.role,
                    cell: ({ leader, kind, readReplica }) =>
                      readReplica ? t.readReplica : t.roles[leader ? "leader" : kind],
                  },
                  {
                    title: t.lag,
                    cell: (member) =>
                      isSilent(member) ? <Pill tone="failed" label={t.unresponsive} /> : member.behind,
                  },
                  { title: t.diskFree, cell: (member) => <FreeDisk {...member} /> },
                  { title: t.version, cell: ({ version }) => version },
                  { title: t.instances, cell: ({ instances }) => instances },
                  {
                    kind: "actions",
                    cell: (member) =>
                      member.kind === "voter" &&
                      !member.leader &&
                      !isSilent(member) && (
                        <Button label={t.transferLeadership} blocked={blocked} onClick={() => transfer(member.id)} />
                      ),
                  },
                ]}
              />
            </Card>
          </>
        )}
      </Shown>
    </Page>
  );
}

function FreeDisk({ diskFreeBytes, diskBytes }: Member) {
  if (diskFreeBytes === undefined || !diskBytes) return null;
  const free = diskFreeBytes / diskBytes;
  return <Pill tone={free < FREE_DISK_WARNING ? "warning" : "done"} label={`${Math.round(free * 100)}%`} />;
}
