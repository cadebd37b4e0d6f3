import { countApprovals, useEnvironment } from "../../api/estate";
import { readVersion } from "../../api/files";
import { checkPermission } from "../../api/rights";
import type { CanaryRule, Coordinate } from "../../api/types";
import { at } from "../../components/here";
import { findDraft, openDrafts, useDrafts } from "../../components/drafts";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { confirmAction, openDialog } from "../../ui/dialog";
import { Table } from "../../ui/table";
import { t } from "../../i18n/words";
import { ReleaseRuleDialog, RuleDialog, describeAudience, rulePath } from "../../release/canary-dialog";
import { write } from "../../release/submit";

/** The rules that give some instances another release. */
export function CanaryRules({ file, stable, rules }: { file: Coordinate; stable: number; rules: CanaryRule[] }) {
  useDrafts();
  const draft = findDraft(file);
  const forbidden = checkPermission(file, "release");

  const needsDraft = t.canaryHelp;
  const needsApproval = countApprovals(useEnvironment(file.environment), [file]) > 0;
  const cannotEdit = needsApproval ? checkPermission(file, "edit") : checkPermission(file, "edit", "release");
  // A rule's release has the later writes of other keys, so it differs from the current one only in the rule's keys.
  const editValues = async ({ name, release }: CanaryRule) => {
    const ruleBase = await readVersion(file, release);
    openDrafts([{ file, base: await readVersion(file, stable), content: ruleBase, rule: name, ruleBase }]);
  };
  const remove = ({ name }: CanaryRule) =>
    confirmAction({
      action: t.deleteRule,
      asksReason: true,
      effect: t.deleteRuleEffect(stable),
      run: (message) => write("DELETE", rulePath(file, name), { query: { cluster: file.cluster, message } }, t.saved),
    });
  return (
    <Card
      title={t.canaryRules}
      actions={
        <Button
          icon="add"
          kind="primary"
          label={t.newRule}
          blocked={cannotEdit ?? (draft ? draft.base.release !== stable && t.mergeFirst : needsDraft)}
          onClick={() => openDialog(<RuleDialog file={file} stable={stable} rules={rules} />)}
        />
      }
    >
      <Table
        rows={rules}
        rowKey={({ name }) => name}
        empty={draft ? t.noCanaryRules : needsDraft}
        columns={[
          { title: t.name, cell: ({ name }) => <strong>{name}</strong> },
          {
            title: t.release,
            cell: ({ release }) => (
              <a href={at.file(file, { tab: "releases", from: stable, to: release })}>
                r{stable} → r{release}
              </a>
            ),
          },
          {
            title: t.audience,
            kind: "text",
            cell: describeAudience,
          },
          {
            kind: "actions",
            cell: (rule) => (
              <>
                <Button
                  label={t.edit}
                  blocked={cannotEdit}
                  onClick={() => openDialog(<RuleDialog file={file} stable={stable} rule={rule} rules={rules} />)}
                />
                <Button label={t.editValues} blocked={checkPermission(file, "edit")} onClick={() => editValues(rule)} />
                <Button
                  label={t.releaseCanary}
                  blocked={needsApproval ? cannotEdit : forbidden}
                  onClick={() => openDialog(<ReleaseRuleDialog file={file} stable={stable} rule={rule} />)}
                />
                <Button kind="danger" label={t.deleteRule} blocked={forbidden} onClick={() => remove(rule)} />
              </>
            ),
          },
        ]}
      />
    </Card>
  );
}
