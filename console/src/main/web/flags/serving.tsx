import { t } from "../i18n/words";
import { fromJsonLogic, toOperands, toPercent, type Flag, type Targeting } from "./model";
import { findOverride } from "./switch";

const TONES = ["done", "active", "tuned"];

/** Returns what a flag serves: one line for each rule, and a last one for all other users. */
export function describeServing(flag: Flag): string[] {
  if (flag.state === "DISABLED") return [t.codeDefault];
  const override = findOverride(flag);
  const targeting = fromJsonLogic(flag.targeting);
  if (override || !targeting) return [override ?? t.customRule];
  const { rules, split } = targeting;
  return [
    ...rules.map((rule) => {
      const operands = toOperands(rule).map((operand) => JSON.stringify(operand));
      return `${rule.attribute} ${t.operators[rule.operator]} ${operands.join(", ")} → ${rule.variant}`;
    }),
    split.map(([variant, weight]) => `${variant} ${toPercent(weight, split)}%`).join(" · ") ||
      flag.defaultVariant ||
      t.codeDefault,
  ];
}

export function Serving({ flag }: { flag: Flag }) {
  const lines = describeServing(flag);
  const split: Targeting["split"] = (flag.state !== "DISABLED" && fromJsonLogic(flag.targeting)?.split) || [];
  return (
    <>
      {lines.slice(0, -1).map((rule) => (
        <small class="block">{rule}</small>
      ))}
      {lines.at(-1)}
      {split.length > 0 && (
        <div class="bar">
          {split.map(([variant, weight], i) => (
            <span
              data-tone={flag.variants[variant] === false ? undefined : TONES[i % 3]}
              style={{ flexGrow: weight }}
            />
          ))}
        </div>
      )}
      {findOverride(flag) && <small class="block">{t.rulesSuspended}</small>}
    </>
  );
}
