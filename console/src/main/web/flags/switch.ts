// The meaning of a flag's switch. flagd's state DISABLED is not "off": applications then use the default in their
// code, which may be true. So a flag that has an off variant serves that variant instead. Its rules stay in the file,
// behind an override that always matches: {"if": [true, "off", RULES]}.
import { fromJsonLogic, toArray, toObject, type Flag, type FlagEdit } from "./model";

const OVERRIDE = /^\{\s*"if"\s*:\s*\[\s*true\s*,\s*"(?:[^"\\]|\\.)*"\s*,?(.*)\]\s*\}$/s;

function isOffVariant({ variants }: Flag, name: unknown): boolean {
  if (typeof name !== "string" || !Object.hasOwn(variants, name)) return false;
  return variants[name] === false || (name === "off" && variants[name] !== true);
}

function findOffVariant(flag: Flag): string | undefined {
  return Object.keys(flag.variants).find((name) => isOffVariant(flag, name));
}

/** Returns the variant that the override serves to everybody, if the flag has one. */
export function findOverride(flag: Flag): string | undefined {
  const [condition, variant, ...rules] = toArray(toObject(flag.targeting).if);
  return condition === true && rules.length <= 1 && isOffVariant(flag, variant) ? (variant as string) : undefined;
}

/** Returns the flag as it is when nothing suspends its rules. */
export function withRulesActive(flag: Flag): Flag {
  const targeting = findOverride(flag) ? toArray(toObject(flag.targeting).if)[2] : flag.targeting;
  return { ...flag, state: "ENABLED", targeting };
}

/** Returns the text of a flag's own rules. Text is cut instead of parsed, so that numbers keep their digits. */
export function readRules(flag: Flag, targeting: string): string {
  return findOverride(flag) ? (OVERRIDE.exec(targeting)?.[1]?.trim() ?? targeting) : targeting;
}

/** Returns the text of a targeting with these rules, behind an override if there is a variant for it. */
export function writeRules(override: string | undefined, rules: string): string | undefined {
  return override ? `{"if": [true, ${JSON.stringify(override)}${rules && `, ${rules}`}]}` : rules || undefined;
}

/** Returns whether some user gets a variant that is not off. A custom rule is assumed to serve one. */
export function isOn(flag: Flag): boolean {
  if (flag.state === "DISABLED" || findOverride(flag)) return false;
  const targeting = fromJsonLogic(flag.targeting);
  if (!targeting) return true;
  const { rules, split } = targeting;
  const others =
    split.length > 0 ? split.filter(([, weight]) => weight > 0).map(([name]) => name) : [flag.defaultVariant];
  return [...rules.map(({ variant }) => variant), ...others].some((name) => name && !isOffVariant(flag, name));
}

/** Returns whether the default variant alone decides between on and off. */
function isPlainToggle(flag: Flag): boolean {
  const names = Object.keys(flag.variants);
  return (
    Object.keys(toObject(flag.targeting)).length === 0 &&
    names.length === 2 &&
    names.filter((name) => isOffVariant(flag, name)).length === 1 &&
    (!flag.defaultVariant || names.includes(flag.defaultVariant))
  );
}

/** Returns the edits that turn a flag off. `targeting` is the text of that member. */
export function turnOff(name: string, flag: Flag, targeting: string): FlagEdit[] {
  const off = findOffVariant(flag);
  if (!off) return [[[name, "state"], '"DISABLED"']];
  if (isPlainToggle(flag)) return [[[name, "defaultVariant"], JSON.stringify(off)]];
  return [[[name, "targeting"], writeRules(off, targeting)]];
}

/** Returns the edits that turn a flag on. If they would give nobody the feature, the user must first choose who gets it. */
export function turnOn(name: string, flag: Flag, targeting: string): { edits: FlagEdit[]; needsAudience: boolean } {
  const active = withRulesActive(flag);
  const edits: FlagEdit[] = [];
  if (flag.state === "DISABLED") edits.push([[name, "state"], '"ENABLED"']);
  if (findOverride(flag)) edits.push([[name, "targeting"], readRules(flag, targeting) || undefined]);
  if (isOn(active) || !isPlainToggle(active)) return { edits, needsAudience: !isOn(active) };
  const on = Object.keys(flag.variants).find((variant) => !isOffVariant(flag, variant));
  return { edits: [...edits, [[name, "defaultVariant"], JSON.stringify(on)]], needsAudience: false };
}
