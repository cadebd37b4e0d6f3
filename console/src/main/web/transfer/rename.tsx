import { useState } from "preact/hooks";
import type { RuleList } from "../api/generated";
import { api } from "../api/http";
import { ONCE, useLive } from "../api/live";
import { t } from "../i18n/words";
import { Snippet } from "../ui/card";
import { Dialog } from "../ui/dialog";
import { Field } from "../ui/fields";
import { Notice } from "../ui/status";
import { quoteForShell } from "../text/shell";

/** The kinds of rules that follow a rename, but are in no file and so in no clone. */
const KINDS_OUTSIDE_FILES = ["approvals", "untested-key", "guard", "kill-switch", "pin", "pause", "channel"];

/** Shows the command that renames an application. Only the CLI moves the files together with their rules. */
export function RenameDialog({ env, app }: { env: string; app: string }) {
  const [name, setName] = useState("");
  const words = [`${env}/${app}`, `${env}/${name.trim() || "NAME"}`];
  return (
    <Dialog title={`${t.renameApplication} · ${app}`}>
      <p>{t.renameHelp}</p>
      <Field label={t.name} value={name} onInput={(event) => setName(event.currentTarget.value)} />
      <Snippet text={`attune application rename ${words.map(quoteForShell).join(" ")}`} />
    </Dialog>
  );
}

/** Warns of the rules that a clone of an application does not get, because people clone in order to rename. */
export function UnclonedRules({ env, app }: { env: string; app: string }) {
  const rules = (useLive<RuleList>(api`envs/${env}/apps/${app}/rules`, {}, ONCE).value?.rules ?? [])
    .filter(({ kind, application }) => application === app && KINDS_OUTSIDE_FILES.includes(kind))
    .map(({ kind, name }) => `${kind} ${name}`.trim());
  return rules.length > 0 ? <Notice tone="warning">{t.cloneLacksRules(rules.join(", "))}</Notice> : null;
}
