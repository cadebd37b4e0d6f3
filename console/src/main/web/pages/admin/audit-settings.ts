import type { AuditRecord } from "../../api/types";
import { t } from "../../i18n/words";
import { nameField } from "../../ui/conflicts";

const ACTIONS = /^((environment|file)\.settings|(environment|application)\.put)$/;

/** An edit starts as `name=`, `name.member=`, `name+=` or `name-=`. */
const SEPARATOR = /, (?=\w+(?:\.[^\s=]+?)?[+-]?=)/;
const EDIT = /^(\w+)(\.[^\s=]+?)?(?:\+=(.*)|-=(.*)|=(.*?) \(before: (.*)\))$/s;

/** The fields that the console's forms edit. The others keep their API names. */
const FIELDS = [
  ...["approvals", "applicationApprovals", "keepReleases", "keepDays", "freezes"],
  ...["protect", "untestedKeys", "guards", "bakeSeconds", "bakeUndo"],
  ...["owner", "description", "tags", "schema", "environmentKeys", "public"],
];

/** A changed setting, or an element that its list has gained or lost. */
interface SettingEdit {
  label: string;
  before?: string;
  after?: string;
}

/** Returns the edits in a record of settings, with the labels of their forms; none for another record. */
export function listSettingEdits({ action, detail }: AuditRecord): SettingEdit[] {
  if (!ACTIONS.test(action)) return [];
  const edits = detail.split(SEPARATOR).map((part) => EDIT.exec(part));
  if (!edits.every((edit) => edit !== null)) return [];
  const show = (value?: string) => (value === "unset" ? t.valueNotSet : value);
  return edits.map(([, field = "", member = "", added, removed, after, before]) => ({
    label: FIELDS.includes(field) ? nameField(field) + member.replace(".", " · ") : field + member,
    before: removed ?? show(before),
    after: added ?? show(after),
  }));
}

/** Returns the API field of the setting that has this label. The server searches only for fields. */
export function findSettingField(label: string | undefined): string | undefined {
  return FIELDS.find((field) => nameField(field).toLowerCase() === label?.toLowerCase());
}
