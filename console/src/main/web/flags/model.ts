import type { FlagDraftRequestEdit, FlagDraftResponseFlag } from "../api/generated";
import { splitList } from "../ui/form";

export const FLAG_FILE = "flags.json";

export type Flag = FlagDraftResponseFlag;
export type FlagEdit = FlagDraftRequestEdit;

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
const toArray = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const toObject = (value: unknown) => (isObject(value) ? value : {});
const toText = (value: unknown) => (typeof value === "string" ? value : "");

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

function toOperands(rule: TargetingRule): unknown[] {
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

/** Returns the form's view of a flag's rules, as {@link fromJsonLogic} does. */
export function readTargeting({ rules }: Flag): Targeting | undefined {
  return fromJsonLogic(JSON.parse(rules || "{}"));
}

/** Returns whether the default names no variant. A reference to another file is resolved only when the flag is served. */
export function hasUnknownDefault({
  defaultVariant: name,
  variants,
}: Pick<Flag, "defaultVariant" | "variants">): boolean {
  return name !== "" && !variants.includes(name) && !name.startsWith("${");
}
