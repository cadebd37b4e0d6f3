import { useState } from "preact/hooks";
import { Segments } from "../../ui/button";
import { FormDialog } from "../../ui/dialog";
import { ListEditor, RowInput, Select } from "../../ui/fields";
import { Notice } from "../../ui/status";
import { t } from "../../i18n/words";
import {
  findOperandType,
  fromJsonLogic,
  listOperandTypes,
  toJsonLogic,
  toPercent,
  type Flag,
  type Targeting,
  type TargetingRule,
  type FlagEdit,
} from "../../flags/model";
import { findOverride, readRules, withRulesActive, writeRules } from "../../flags/switch";

interface Props {
  name: string;
  flag: Flag;
  /** The flag's targeting as it is written in the file. */
  source: string;
  notice?: string;
  write: (...edits: FlagEdit[]) => Promise<void>;
}

/** Edits who gets which variant. A rule that the form cannot express is edited as JSON. */
export function TargetingDialog({ name, flag, source, notice, write }: Props) {
  const override = findOverride(flag);
  const rules = readRules(flag, source);
  const variants = Object.keys(flag.variants);
  const [initial] = useState(fromJsonLogic(withRulesActive(flag).targeting));
  const [targeting, setTargeting] = useState(initial);
  const [custom, setCustom] = useState(rules);
  const initialDefault = flag.defaultVariant ?? "";
  const [defaultVariant, setDefaultVariant] = useState(initialDefault);
  const submit = () => {
    const edits: FlagEdit[] = [];
    if (defaultVariant !== initialDefault) edits.push([[name, "defaultVariant"], JSON.stringify(defaultVariant)]);
    if (targeting && targeting !== initial)
      edits.push([[name, "targeting"], writeRules(override, JSON.stringify(toJsonLogic(targeting)))]);
    if (custom !== rules) edits.push([[name, "targeting"], writeRules(override, custom.trim())]);
    return write(...edits);
  };
  return (
    <FormDialog large title={name} action={t.addToDraft} onSubmit={submit}>
      {notice && <Notice tone="active">{notice}</Notice>}
      {(flag.state === "DISABLED" || override) && <Notice tone="warning">{t.flagDisabled}</Notice>}
      {targeting ? (
        <>
          <RuleFields
            variants={variants}
            rules={targeting.rules}
            onChange={(rules) => setTargeting({ ...targeting, rules })}
          />
          <SplitFields
            variants={variants}
            defaultVariant={defaultVariant}
            split={targeting.split}
            onChange={(split) => setTargeting({ ...targeting, split })}
          />
        </>
      ) : (
        <label class="field">
          <span>{t.customRule}</span>
          <textarea
            class="code"
            rows={10}
            spellcheck={false}
            defaultValue={rules}
            onInput={(event) => setCustom(event.currentTarget.value)}
          />
        </label>
      )}
      <Select label={t.defaultVariant} options={variants} value={defaultVariant} onChange={setDefaultVariant} />
    </FormDialog>
  );
}

function RuleFields({
  variants,
  rules,
  onChange,
}: {
  variants: string[];
  rules: TargetingRule[];
  onChange: (rules: TargetingRule[]) => void;
}) {
  return (
    <ListEditor<TargetingRule>
      label={t.targetingRules}
      addLabel={t.addRule}
      items={rules}
      blank={{ attribute: "targetingKey", operator: "in", value: "", variant: variants[0] ?? "" }}
      onChange={onChange}
    >
      {(rule, set) => (
        <>
          <RowInput label={t.attribute} value={rule.attribute} onValue={(attribute) => set({ attribute })} />
          <Select
            compact
            label={t.operator}
            options={t.operators}
            value={rule.operator}
            onChange={(operator) => set({ operator })}
          />
          <RowInput
            label={t.value}
            placeholder={rule.operator === "in" ? t.commaSeparated : t.value}
            value={rule.value}
            onValue={(value) => set({ value })}
          />
          {listOperandTypes(rule).length > 1 && (
            <Segments
              label={t.type}
              options={Object.fromEntries(listOperandTypes(rule).map((type) => [type, t.valueTypes[type]]))}
              value={findOperandType(rule)}
              onChange={(type) => set({ type })}
            />
          )}
          →
          <Select
            compact
            label={t.serves}
            options={variants}
            value={rule.variant}
            onChange={(variant) => set({ variant })}
          />
        </>
      )}
    </ListEditor>
  );
}

interface SplitProps {
  variants: string[];
  defaultVariant: string;
  split: Targeting["split"];
  onChange: (split: Targeting["split"]) => void;
}

/** The order of the weights stays, because it decides which users get a variant. */
function SplitFields({ variants, defaultVariant, split, onChange }: SplitProps) {
  const total = split.reduce((sum, [, weight]) => sum + weight, 0);
  const balanced = split.length === 2 && total === 100;
  const setWeight = (index: number, input: string) => {
    const next = Math.max(0, Math.min(balanced ? 100 : Infinity, Math.round(Number(input))));
    onChange(split.map(([variant, weight], i) => [variant, i === index ? next : balanced ? 100 - next : weight]));
  };
  const selected = split.length > 0 ? "split" : "fixed";
  return (
    <fieldset class="stack tight">
      <legend>{t.everyoneElse}</legend>
      <Segments
        label={t.everyoneElse}
        options={{ fixed: t.defaultVariant, split: t.percentage }}
        value={selected}
        onChange={(kind) =>
          kind !== selected &&
          onChange(
            kind === "fixed"
              ? []
              : variants.map((variant) => [variant, variant === (defaultVariant || variants[0]) ? 100 : 0]),
          )
        }
      />
      {split.map(([variant, weight], i) => (
        <div class="row">
          <RowInput
            type="number"
            min={0}
            label={t.weightOf(variant)}
            value={weight}
            onValue={(input) => setWeight(i, input)}
          />
          <input
            type="range"
            class="grow"
            aria-label={variant}
            max={Math.max(100, weight)}
            value={weight}
            onInput={(event) => setWeight(i, event.currentTarget.value)}
          />
          <span class="grow">
            <strong>{variant}</strong> {toPercent(weight, split)}%
          </span>
        </div>
      ))}
    </fieldset>
  );
}
