import { splitList } from "../ui/form";

export const FLAG_FILE = "flags.json";

/** A flag in flagd's format. */
export interface Flag {
  state?: string;
  variants: Record<string, unknown>;
  defaultVariant?: string | null;
  targeting?: unknown;
  metadata?: unknown;
}

type OperandType = "string" | "number" | "boolean";

/** Serves a variant to users whose attribute matches. For `in`, the value is a list with commas. */
export interface TargetingRule {
  attribute: string;
  operator: "in" | "==" | "starts_with" | "ends_with";
  value: string;
  /** The type that applications send the attribute in. Absent to infer it from the value. */
  type?: OperandType;
  variant: string;
}

/** The rules in order, then the weights for everybody else. Without weights, they get the default variant. */
export interface Targeting {
  rules: TargetingRule[];
  split: [variant: string, weight: number][];
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
export const toArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
export const toObject = (value: unknown) => (isObject(value) ? value : {});
const toText = (value: unknown) => (typeof value === "string" ? value : "");

/** Returns the flags by name, or `undefined` if the text is not a flag file. */
export function parseFlags(text: string): Map<string, Flag> | undefined {
  if (text === "") return new Map();
  try {
    const { flags } = toObject(JSON.parse(text));
    const valid =
      isObject(flags) &&
      Object.values(flags).every(
        (flag) => isObject(toObject(flag).variants) && typeof (toObject(flag).defaultVariant ?? "") === "string",
      );
    return valid ? new Map(Object.entries(flags as Record<string, Flag>)) : undefined;
  } catch {
    return undefined;
  }
}

const listValues = ({ operator, value }: TargetingRule) => (operator === "in" ? splitList(value) : [value]);

/** Returns the types that represent a rule's values without loss, the most likely one first. */
export function listOperandTypes(rule: TargetingRule): OperandType[] {
  const values = listValues(rule).map((value) => value.trim());
  if (rule.attribute === "targetingKey" || rule.operator.endsWith("_with") || values.length === 0) return ["string"];
  if (values.every((value) => value === "true" || value === "false")) return ["boolean", "string"];
  const isNumber = (value: string) => Number.isFinite(Number(value)) && String(Number(value)) === value;
  return values.every(isNumber) ? ["number", "string"] : ["string"];
}

export function findOperandType(rule: TargetingRule): OperandType {
  const types = listOperandTypes(rule);
  return types.find((type) => type === rule.type) ?? types[0]!;
}

export function toOperands(rule: TargetingRule): unknown[] {
  return findOperandType(rule) === "string"
    ? listValues(rule)
    : listValues(rule).map((value): unknown => JSON.parse(value.trim()));
}

function toCondition(rule: TargetingRule): object {
  // With loose equality, a missing attribute could equal 0 or false.
  const operator = rule.operator === "==" && findOperandType(rule) !== "string" ? "===" : rule.operator;
  return { [operator]: [{ var: rule.attribute }, operator === "in" ? toOperands(rule) : toOperands(rule)[0]] };
}

export function toJsonLogic({ rules, split }: Targeting): object {
  const rest = split.length > 0 ? [{ fractional: split }] : [];
  const branches = rules.flatMap((rule) => [toCondition(rule), rule.variant]);
  return rules.length > 0 ? { if: [...branches, ...rest] } : (rest[0] ?? {});
}

/** Returns the form's view of a rule, or `undefined` unless the form would write exactly this rule back. */
export function fromJsonLogic(logic: unknown = {}): Targeting | undefined {
  const branches = toArray(toObject(logic).if ?? [logic]);
  const rules: TargetingRule[] = [];
  for (let i = 0; i + 1 < branches.length; i += 2) {
    const condition = toObject(branches[i]);
    const operator = (["===", "==", "starts_with", "ends_with"] as const).find((name) => name in condition) ?? "in";
    const [subject, operand] = toArray(condition[operator]);
    const operands = [operand].flat();
    const rule: TargetingRule = {
      attribute: toText(toObject(subject).var),
      operator: operator === "===" ? "==" : operator,
      value: operands.map((each) => (typeof each === "string" ? each : JSON.stringify(each))).join(", "),
      variant: toText(branches[i + 1]),
    };
    rules.push(
      typeof operands[0] === "string" && findOperandType(rule) !== "string" ? { ...rule, type: "string" } : rule,
    );
  }
  const split = toArray(toObject(branches.at(-1)).fractional)
    .map(toArray)
    .map(([variant, weight]): [string, number] => [toText(variant), typeof weight === "number" ? weight : 0]);
  return JSON.stringify(toJsonLogic({ rules, split })) === JSON.stringify(logic) ? { rules, split } : undefined;
}

/** Returns the share of a weight in percent. */
export function toPercent(weight: number, split: Targeting["split"]): number {
  return Math.round((weight * 10_000) / (split.reduce((sum, [, other]) => sum + other, 0) || 1)) / 100;
}

/** Returns whether the default names no variant. A reference to another file is resolved only when the flag is served. */
export function hasUnknownDefault({ defaultVariant: name, variants }: Flag): boolean {
  return name ? !Object.hasOwn(variants, name) && !name.startsWith("${") : false;
}

/** A path below `flags`, and the JSON text to write there. Without a text, the member is removed. */
export type FlagEdit = [path: string[], json: string | undefined];

export function readDescription(flag: Flag): string {
  return toText(toObject(flag.metadata).description);
}

/** Returns the edit that sets a description, or removes it if it is empty. Other metadata stays. */
export function editDescription(name: string, { metadata }: Flag, description: string): FlagEdit {
  if (Object.keys(toObject(metadata)).some((key) => key !== "description"))
    return [[name, "metadata", "description"], description ? JSON.stringify(description) : undefined];
  return [[name, "metadata"], description ? `{"description": ${JSON.stringify(description)}}` : undefined];
}
