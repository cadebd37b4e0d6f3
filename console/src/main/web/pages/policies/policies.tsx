import { api } from "../../api/http";
import { useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { Policy } from "../../api/types";
import { at } from "../../components/here";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { openDialog } from "../../ui/dialog";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Ago } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { NewPolicyDialog } from "./new-policy";
import { policyStatus, trimSentence } from "./status";

export function PoliciesPage({ env }: { env: string }) {
  const list = useLive<{ policies: Policy[]; problems: string[] }>(api`envs/${env}/tune`);
  return (
    <Page
      title={t.tuning}
      actions={
        <Button
          icon="add"
          kind="primary"
          label={t.newPolicy}
          blocked={checkPermission({ environment: env }, "edit")}
          onClick={() => openDialog(<NewPolicyDialog env={env} />)}
        />
      }
    >
      {list.value?.problems.map((problem) => (
        <Notice tone="failed">{localize(problem)}</Notice>
      ))}
      <Card>
        <Shown of={list}>{({ policies }) => <PolicyTable policies={policies} />}</Shown>
      </Card>
    </Page>
  );
}

export function PolicyTable({ policies }: { policies: Policy[] }) {
  return (
    <Table
      dense
      rows={policies}
      empty={t.noPolicies}
      columns={[
        {
          title: t.policy,
          cell: (policy) => (
            <>
              <a href={at.policy(policy)}>
                <strong>
                  {policy.application} / {policy.policy}
                </strong>
              </a>
              <code class="block soft">{policy.key}</code>
            </>
          ),
        },
        { title: t.value, cell: ({ value }) => value },
        { title: t.status, cell: (policy) => <Pill {...policyStatus(policy)} /> },
        {
          title: t.lastDecision,
          kind: "text soft",
          cell: ({ last }) =>
            last && (
              <>
                <Ago at={last.time} /> · {trimSentence(last.sentence)}
              </>
            ),
        },
      ]}
    />
  );
}
