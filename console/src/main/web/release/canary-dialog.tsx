import { useState } from "preact/hooks";
import { countApprovals, useEnvironment } from "../api/estate";
import { fileLabel, filePath, readVersion } from "../api/files";
import type { CanaryPreview, GrayRuleList, GrayRuleRequest } from "../api/generated";
import { call, invalidInput, readTagged } from "../api/http";
import { ONCE, useReading, type Live } from "../api/live";
import { checkPermission } from "../api/rights";
import type { CanaryRule, Coordinate } from "../api/types";
import { update } from "../api/updates";
import { DraftDiff, ReleaseDiff } from "../components/difference";
import { discardDraft, findDraft } from "../components/drafts";
import { at, go } from "../components/here";
import { t } from "../i18n/words";
import { toContentBody, type Content } from "../text/content";
import { formatLabels } from "../text/labels";
import { Card } from "../ui/card";
import { applyEdit } from "../ui/conflicts";
import { watchDialog } from "../ui/dialog";
import { Checkbox, Field, PairsEditor } from "../ui/fields";
import { FormValues, splitList } from "../ui/form";
import { Shown } from "../ui/shown";
import { CanaryMatches } from "./canary-matches";
import { awaitTypingPause } from "./editing";
import { submitChange, toFileEdit, write } from "./submit";
import { GatedDialog } from "./gated-dialog";

export const rulePath = (file: Coordinate, name: string) => `${filePath(file)}/gray/${encodeURIComponent(name)}`;

type Audience = Pick<CanaryRule, "percent" | "addresses" | "applications" | "labels">;

function toAudience({ percent, addresses, applications, labels }: Audience): Audience {
  return { percent, addresses, applications, labels };
}

export function describeAudience({ percent, addresses, applications, labels }: Audience): string {
  return [`${percent}%`, ...applications, ...addresses, ...formatLabels(labels)].join(" · ");
}

const readRules = (file: Coordinate) => readTagged<GrayRuleList>(`${filePath(file)}/gray`, { cluster: file.cluster });

interface Target {
  file: Coordinate;
  stable: number;
}

/** Submits a change that sets a rule, or that releases it if no audience is given, and opens its page. */
async function requestApproval(
  { file, stable }: Target,
  content: Content,
  canary: { name: string; rule?: GrayRuleRequest },
  message: string,
): Promise<void> {
  const edit = { ...toFileEdit(file, stable, content), canary };
  const title = canary.rule ? t.updateRule(canary.name) : `${t.releaseCanary} · ${canary.name}`;
  go(at.change(file.environment, await submitChange(file.environment, [edit], message || title)));
}

/** A lower share is a rollback, which needs no approval. */
function onlyLowersShare(before: Audience, after: Audience): boolean {
  const conditions = ({ addresses, applications, labels }: Audience) =>
    JSON.stringify([addresses, applications, labels]);
  return after.percent <= before.percent && conditions(before) === conditions(after);
}

/** The preview and the saved rule share a salt, so that a percentage selects the same instances in both. */
function createSalt(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

function useMatches(file: Coordinate, name: string, body: GrayRuleRequest): Live<CanaryPreview> {
  return useReading(
    name ? JSON.stringify([name, body]) : undefined,
    async (signal) => {
      await awaitTypingPause(signal);
      return call("POST", `${rulePath(file, name)}/check`, { query: { cluster: file.cluster }, body, signal });
    },
    15,
  );
}

function suggestName(rules: CanaryRule[], number = 1): string {
  const name = number === 1 ? "canary" : `canary-${number}`;
  return rules.some((rule) => rule.name === name) ? suggestName(rules, number + 1) : name;
}

/** Creates a rule from the file's draft, or changes the audience and the content of an existing rule. */
export function RuleDialog({ file, stable, rule, rules }: Target & { rule?: CanaryRule; rules: CanaryRule[] }) {
  const [available] = useState(() => findDraft(file));
  const [usesDraft, setUsesDraft] = useState(!rule || available?.rule === rule.name);
  const draft = usesDraft ? available : undefined;
  const [salt] = useState(() => (rule ? undefined : createSalt()));
  const [labels, setLabels] = useState(Object.entries(rule?.labels ?? {}).map(([name, value]) => ({ name, value })));
  const [typed, setTyped] = useState({
    name: rule?.name ?? suggestName(rules),
    percent: rule?.percent.toString(),
    addresses: rule?.addresses.join(", ") ?? "",
    applications: rule?.applications.join(", ") ?? "",
  });
  const bind = (field: keyof typeof typed) => ({
    value: typed[field],
    onInput: (event: { currentTarget: HTMLInputElement }) => setTyped({ ...typed, [field]: event.currentTarget.value }),
  });
  const name = typed.name.trim();
  const [addresses, applications] = [splitList(typed.addresses), splitList(typed.applications)];
  // A user who names instances means all of them. An application alone can be the whole fleet.
  const percent = typed.percent ?? (labels.length + addresses.length > 0 ? "100" : "10");
  const audience = {
    percent: Number(percent),
    addresses,
    applications,
    labels: Object.fromEntries(labels.map((label) => [label.name.trim(), label.value.trim()])),
  };
  const preview = useMatches(file, name, { ...audience, salt });
  const needsApproval =
    countApprovals(useEnvironment(file.environment), [file]) > 0 &&
    !(rule && !draft && onlyLowersShare(rule, audience));

  // The release of the rule that the draft's values replace.
  const replaced = (draft?.rule === rule?.name ? draft?.ruleBase : undefined)?.release ?? rule?.release;
  const checkDraft = (now: GrayRuleList) =>
    draft &&
    (draft.base.release !== now.stable
      ? t.mergeFirst
      : now.rules.some((each) => each.name === rule?.name && each.release !== replaced) && t.reviewRuleAgain);

  const submit = async (values: FormValues) => {
    const message = values.text("note");
    const isOpen = watchDialog();
    const save = async (now: GrayRuleList, ifMatch?: string) => {
      const stored = now.rules.find((each) => each.name === name);
      const obstacle = (rule ? !stored && t.removedMeanwhile : stored && t.alreadyExists(name)) || checkDraft(now);
      if (obstacle) throw invalidInput(obstacle);
      // A share was chosen for its conditions, so the audience is merged as a whole.
      const merged = applyEdit(
        { audience: stored && toAudience(stored) },
        {
          shown: { audience: rule && toAudience(rule) },
          edited: { audience },
          values,
          show: { audience: (each) => describeAudience(each!) },
        },
      );
      const request = { ...merged.audience, salt };
      if (needsApproval) {
        const content = draft?.content ?? (await readVersion(file, stored!.release));
        return requestApproval({ file, stable: now.stable }, content, { name, rule: request }, message);
      }
      const body = { ...(draft && toContentBody(draft.content)), ...request };
      const query = { cluster: file.cluster, message };
      await write("PUT", rulePath(file, name), { query, body, ifMatch: ifMatch ?? draft?.base.release }, t.saved);
      if (isOpen()) go(at.file(file, { tab: "gray" }));
    };
    await update(() => readRules(file), save);
    if (draft && findDraft(file) === draft) discardDraft(file);
  };
  return (
    <GatedDialog
      env={file.environment}
      exempt={needsApproval || !draft}
      large
      title={rule ? t.editNamed(rule.name) : t.newRule}
      action={needsApproval ? t.requestApproval : rule ? t.save : t.startCanary}
      blocked={(draft && !needsApproval && checkPermission(file, "release")) || checkDraft({ stable, rules })}
      hint={preview.value?.selected === 0 && t.canarySelectsNone}
      onSubmit={submit}
    >
      {rule && available && (
        <Checkbox checked={usesDraft} onChange={() => setUsesDraft(!usesDraft)}>
          {t.ruleUsesDraft}
        </Checkbox>
      )}
      {rule && draft && <RuleDiff file={file} release={rule.release} content={draft.content} />}
      <Card title={fileLabel(file)}>
        {draft ? (
          <DraftDiff file={file} before={draft.base} after={draft.content} />
        ) : (
          rule && <ReleaseDiff file={file} from={stable} to={rule.release} />
        )}
      </Card>
      <div class="fields">
        <Field required label={t.name} readOnly={rule !== undefined} {...bind("name")} />
        <Field
          required
          type="number"
          min={0}
          max={100}
          step={0.01}
          label={t.percentOfMatching}
          {...bind("percent")}
          value={percent}
        />
      </div>
      <div class="fields">
        <Field label={t.ipRanges} help={t.listOrAll} {...bind("addresses")} />
        <Field label={t.applications} help={t.listOrAll} {...bind("applications")} />
      </div>
      <PairsEditor label={t.labels} addLabel={t.addLabel} pairs={labels} onChange={setLabels} />
      <div class="canary-matches stack tight">
        {name && <Shown of={preview}>{(found) => <CanaryMatches preview={found} />}</Shown>}
      </div>
      <Field name="note" label={t.releaseNote} maxLength={500} />
    </GatedDialog>
  );
}

/** What a draft changes for the instances of a rule. */
function RuleDiff({ file, release, content }: { file: Coordinate; release: number; content: Content }) {
  const current = useReading(release, (signal) => readVersion(file, release, signal), ONCE);
  return (
    <Card title={t.comparedWithRule}>
      <Shown of={current}>{(before) => <DraftDiff file={file} before={before} after={content} />}</Shown>
    </Card>
  );
}

/** Shows what the content of a rule changes for the other instances, and gives it to them. */
export function ReleaseRuleDialog({ file, stable, rule: { name, release } }: Target & { rule: CanaryRule }) {
  const needsApproval = countApprovals(useEnvironment(file.environment), [file]) > 0;
  const submit = (values: FormValues) =>
    update(
      () => readRules(file),
      async ({ rules }, ifMatch) => {
        const message = values.text("note");
        const stored = rules.find((each) => each.name === name);
        if (stored?.release !== release) throw invalidInput(stored ? t.reviewRuleAgain : t.removedMeanwhile);
        if (needsApproval) await requestApproval({ file, stable }, await readVersion(file, release), { name }, message);
        else
          await write("POST", `${rulePath(file, name)}/promote`, {
            query: { cluster: file.cluster, message },
            ifMatch,
          });
      },
    );
  return (
    <GatedDialog
      env={file.environment}
      exempt={needsApproval}
      large
      title={`${t.releaseCanary} · ${file.environment}`}
      action={needsApproval ? t.requestApproval : t.releaseCanary}
      onSubmit={submit}
    >
      <p>{t.releaseCanaryEffect(release)}</p>
      <Card title={fileLabel(file)}>
        <ReleaseDiff file={file} from={stable} to={release} />
      </Card>
      <Field name="note" class="first" label={t.releaseNote} maxLength={500} />
    </GatedDialog>
  );
}
