import { useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../../api/estate";
import { fileLabel, filePath, readVersion } from "../../api/files";
import { invalidInput, read } from "../../api/http";
import { mutate } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { CanaryRule, Coordinate } from "../../api/types";
import { ContentDiff } from "../../components/difference";
import { at, go } from "../../components/here";
import { formatLabels } from "../../text/labels";
import { discardDraft, findDraft, openDrafts, useDrafts, type Draft } from "../../components/drafts";
import { toContentBody, type Content } from "../../text/content";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Field, PairsEditor } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { Table } from "../../ui/table";
import { showToast } from "../../ui/toast";
import { t } from "../../i18n/words";
import { submitChange, toFileEdit } from "../../release/submit";

const rulePath = (file: Coordinate, name: string) => `${filePath(file)}/gray/${encodeURIComponent(name)}`;

type Audience = Pick<CanaryRule, "percent" | "addresses" | "applications" | "labels">;

/** Submits a change that sets a rule, or that releases it if no audience is given, and opens its page. */
async function requestApproval(
  file: Coordinate,
  stable: number,
  content: Content,
  canary: { name: string; rule?: Audience },
  message: string,
): Promise<void> {
  const edit = { ...toFileEdit(file, stable, content), canary };
  go(at.change(file.environment, await submitChange(file.environment, [edit], message)));
}

/** A lower share is a rollback, which needs no approval. */
function onlyLowersShare(before: Audience, after: Audience): boolean {
  const conditions = ({ addresses, applications, labels }: Audience) =>
    JSON.stringify([addresses, applications, labels]);
  return after.percent <= before.percent && conditions(before) === conditions(after);
}

/** The rules that give some instances another release. */
export function CanaryRules({ file, stable, rules }: { file: Coordinate; stable: number; rules: CanaryRule[] }) {
  useDrafts();
  const draft = findDraft(file);
  const forbidden = checkPermission(file, "release");

  const needsDraft = t.canaryHelp;
  const needsApproval = countApprovals(useEnvironment(file.environment), [file]) > 0;
  const cannotEdit = needsApproval ? checkPermission(file, "edit") : checkPermission(file, "edit", "release");
  const send = (method: string, path: string) => (message: string) =>
    mutate(method, path, { query: { cluster: file.cluster, message } });
  const releaseToAll = ({ name, release }: CanaryRule) =>
    confirmAction({
      action: needsApproval ? t.requestApproval : t.releaseCanary,
      asksReason: true,
      effect: t.releaseCanaryEffect(release),
      run: needsApproval
        ? async (message) => requestApproval(file, stable, await readVersion(file, release), { name }, message)
        : send("POST", `${rulePath(file, name)}/promote`),
    });
  // The draft starts from the canary's own base, so the editor offers to merge newer releases.
  const openAsDraft = async ({ release }: CanaryRule) => {
    const { from } = await read<{ from: number }>(`${filePath(file)}/diff`, {
      query: { cluster: file.cluster, to: release, context: 0, keysUpToLines: 0 },
    });
    openDrafts([{ file, base: await readVersion(file, from), content: await readVersion(file, release) }]);
  };
  const remove = ({ name }: CanaryRule) =>
    confirmAction({
      action: t.deleteRule,
      asksReason: true,
      effect: t.deleteRuleEffect(stable),
      run: send("DELETE", rulePath(file, name)),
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
          onClick={() => openDialog(<RuleDialog file={file} stable={stable} draft={draft} rules={rules} />)}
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
            cell: (rule) =>
              [`${rule.percent}%`, ...rule.applications, ...rule.addresses, ...formatLabels(rule.labels)].join(" · "),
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
                <Button
                  label={t.openAsDraft}
                  blocked={checkPermission(file, "edit")}
                  onClick={() => openAsDraft(rule)}
                />
                <Button
                  label={t.releaseCanary}
                  blocked={needsApproval ? cannotEdit : forbidden}
                  onClick={() => releaseToAll(rule)}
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

/** Creates a rule from a draft, or changes the audience of an existing rule. */
function RuleDialog({
  file,
  stable,
  draft,
  rule,
  rules,
}: {
  file: Coordinate;
  stable: number;
  draft?: Draft;
  rule?: CanaryRule;
  rules: CanaryRule[];
}) {
  const [labels, setLabels] = useState(Object.entries(rule?.labels ?? {}).map(([name, value]) => ({ name, value })));
  const needsApproval = countApprovals(useEnvironment(file.environment), [file]) > 0;
  const submit = async (values: FormValues) => {
    const name = values.text("name");
    if (!rule && rules.some((other) => other.name === name)) throw invalidInput(t.alreadyExists(name));
    const audience = {
      percent: values.number("percent"),
      addresses: values.list("addresses"),
      applications: values.list("applications"),
      labels: Object.fromEntries(labels.map((label) => [label.name.trim(), label.value.trim()])),
    };
    const message = values.text("note");
    if (needsApproval && !(rule && onlyLowersShare(rule, audience))) {
      const content = draft?.content ?? (await readVersion(file, rule!.release));
      await requestApproval(file, stable, content, { name, rule: audience }, message);
    } else {
      await mutate("PUT", rulePath(file, name), {
        query: { cluster: file.cluster, message },
        body: { ...(draft && toContentBody(draft.content)), ...audience },
        ifMatch: draft?.base.release,
      });
      showToast(t.saved);
    }
    if (draft) discardDraft(file);
  };
  return (
    <FormDialog
      large
      title={rule ? t.editNamed(rule.name) : t.newRule}
      action={rule ? t.save : needsApproval ? t.requestApproval : t.startCanary}
      onSubmit={submit}
    >
      {draft && (
        <Card title={fileLabel(file)}>
          <ContentDiff before={draft.base} after={draft.content} />
        </Card>
      )}
      <div class="fields">
        <Field
          name="name"
          required
          label={t.name}
          initial={rule?.name ?? (rules.length > 0 ? "" : "canary")}
          readOnly={rule !== undefined}
        />
        <Field
          name="percent"
          required
          type="number"
          min={0}
          max={100}
          step={0.01}
          label={t.percentOfMatching}
          initial={rule?.percent ?? 10}
        />
      </div>
      <div class="fields">
        <Field name="addresses" label={t.ipRanges} help={t.listOrAll} initial={rule?.addresses.join(", ")} />
        <Field name="applications" label={t.applications} help={t.listOrAll} initial={rule?.applications.join(", ")} />
      </div>
      <PairsEditor label={t.labels} addLabel={t.addLabel} pairs={labels} onChange={setLabels} />
      <Field name="note" label={t.releaseNote} maxLength={500} />
    </FormDialog>
  );
}
