import type { AuditRecord } from "../../api/types";
import { t } from "../../i18n/words";
import { nameField } from "../../ui/conflicts";
import { matchesFilter } from "../../ui/fields";
import { fully } from "../../ui/time";

const ACTIONS = /^((environment|file)\.settings|(environment|application)\.put|notify\.(set|remove))$/;

/** An edit starts as `name=`, `name.member=`, `name+=` or `name-=`. */
const SEPARATOR = /, (?=\w+(?:\.[^\s=]+?)?[+-]?=)/;
const EDIT = /^(\w+)(\.[^\s=]+?)?(?:\+=(.*)|-=(.*)|=(.*?) \(before: (.*)\))$/s;
const FREEZE = /^{"from":"([^"]+)","to":"([^"]+)","reason":"(.*)"}$/s;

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
  return edits.map(([, field = "", member = "", added, removed, after, before]) => ({
    label: FIELDS.includes(field) ? nameField(field) + member.replace(".", " · ") : field + member,
    before: show(field, removed ?? before),
    after: show(field, added ?? after),
  }));
}

function show(field: string, value: string | undefined): string | undefined {
  const [, from = "", to = "", reason] = (field === "freezes" && FREEZE.exec(value ?? "")) || [];
  if (from) return `${fully(new Date(from))} – ${fully(new Date(to))} ${reason}`.trim();
  return value === "unset" ? t.valueNotSet : value;
}

/** Returns the server's filter for a text. The server knows no labels, so a word of a label also stands for its setting's field. */
export function toTextFilter(text: string): string {
  const listFields = (word: string) => FIELDS.filter((field) => word && matchesFilter(word, nameField(field)));
  return text
    .replaceAll(" / ", "/")
    .split(/\s+/)
    .map((word) => [word, ...listFields(word)].join("|"))
    .join(" ");
}
