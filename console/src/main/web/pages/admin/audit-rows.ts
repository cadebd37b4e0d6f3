import type { AuditRecord, Coordinate } from "../../api/types";
import { splitList } from "../../ui/form";

/** A record, with the other records of the same rollout, oldest first. */
export interface AuditRow extends AuditRecord {
  rollout?: { env: string; number: number; steps: AuditRecord[] };
}

export interface AuditedFile {
  file: Coordinate;
  release?: number;
  /** What else the target says, such as a key or a rule. */
  rest: string;
}

/** Folds the records of each rollout into one row, at the position of the newest. The records are newest first. */
export function foldRollouts(records: AuditRecord[]): AuditRow[] {
  const rows = new Map<string | number, AuditRow>();
  for (const record of records) {
    const env = record.target.split("/")[0]!;
    const namesFiles = record.action === "file.rollout";
    const source = namesFiles ? record.detail : record.action.startsWith("rollout.") ? record.target : "";
    const number = Number(/rollout (\d+)/.exec(source)?.[1]);
    if (!number) {
      rows.set(record.number, record);
      continue;
    }
    const row = rows.get(`${env} ${number}`) ?? {
      ...record,
      action: "file.rollout",
      target: "",
      detail: "",
      rollout: { env, number, steps: [] },
    };
    rows.set(`${env} ${number}`, row);
    row.rollout!.steps.unshift(record);
    if (namesFiles || record.action === "rollout.start") row.who = record.who;
    if (record.action === "rollout.start") row.detail = record.detail;
    if (namesFiles) row.target = [...new Set([...splitList(record.target), ...splitList(row.target)])].join(", ");
  }
  return [...rows.values()];
}

/** Returns the event of a rollout's record, such as `start` or `rolled-back`. */
export function toRolloutEvent({ action, detail }: AuditRecord): string {
  return action === "file.rollout"
    ? detail.split(" ").at(-1)!.replace("started", "start")
    : action.replace("rollout.", "");
}

/** Returns the files that a record names, or none if its target is something else. */
export function listAuditedFiles({ action, target }: AuditRecord): AuditedFile[] {
  if (!/^(file|gray|secret)\.|^tune\.apply$/.test(action) || action === "file.settings") return [];
  const matches = target
    .split(", ")
    .map((part) => /^([^/]+)\/([^/]+)\/([^/]+)\/(\S+)(?: release (\d+))?(.*)$/s.exec(part));
  if (!matches.every((match) => match !== null)) return [];
  return matches.map(([, environment = "", application = "", cluster = "", file = "", release, rest = ""]) => ({
    file: { environment, application, cluster, file },
    release: Number(release) || undefined,
    rest: rest.trim(),
  }));
}

/** A record about a login, a session or a token, whose target starts with a token's id. */
export interface AuditedAccess {
  /** The person, or the name of the token. */
  name: string;
  /** What a login was granted, and where the person was authenticated. */
  login?: { role: string; groups: string[]; source: string };
  detail: string;
}

export function findAuditedAccess({ action, who, target, detail }: AuditRecord): AuditedAccess | undefined {
  if (!/^(login|logout|session\..*|token\..*)$/.test(action)) return undefined;
  const [, id, name] = /^([0-9a-f]{16}\S*)(?: (.+))?$/s.exec(target) ?? [];
  if (!id) return undefined;
  if (name) return { name, detail };
  if (action === "token.revoke") return { name: detail, detail: "" };
  const [, role, groups = "", source = ""] = /^(\w+) \[(.*)\] ?(\w*)$/s.exec(detail) ?? [];
  return role ? { name: who, login: { role, groups: splitList(groups), source }, detail: "" } : { name: who, detail };
}
