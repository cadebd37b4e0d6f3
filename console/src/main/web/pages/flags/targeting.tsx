import { useState } from "preact/hooks";
import { Segments } from "../../ui/button";
import { FormDialog } from "../../ui/dialog";
import { ListEditor, RowInput, Select } from "../../ui/fields";
import { Notice } from "../../ui/status";
import { t } from "../../i18n/words";
import {
  findOperandType,
  listOperandTypes,
  toJsonLogic,
  readTargeting,
  type Flag,
  type TargetingRule,
  type FlagEdit,
} from "../../flags/model";

interface Props {
  flag: Flag;
  notice?: string;
  write: (...edits: FlagEdit[]) => Promise<void>;
}

/** Edits who gets which variant. A rule that the form cannot express is edited as JSON. */
export function TargetingDialog({ flag, notice, write }: Props) {
  const { name, variants, rules } = flag;
  const [initial] = useState(readTargeting(flag));
  const [targeting, setTargeting] = useState(initial);
  const [custom, setCustom] = useState(rules);
  const [defaultVariant, setDefaultVariant] = useState(flag.defaultVariant);
  const [isSplit, setSplit] = useState(flag.shares.length > 0);
  const [percentages, setPercentages] = useState(new Map<string, string>());
  const submit = () => {
    const edits: FlagEdit[] = [];
    if (defaultVariant !== flag.defaultVariant) edits.push({ flag: name, action: "default", variant: defaultVariant });
    const dropsSplit = !isSplit && Boolean(targeting?.split.length);
    if (targeting && (targeting !== initial || dropsSplit)) {
      const logic = toJsonLogic(dropsSplit ? { ...targeting, split: [] } : targeting);
      edits.push({ flag: name, action: "rules", value: JSON.stringify(logic) });
    }
    if (custom !== rules) edits.push({ flag: name, action: "rules", value: custom.trim() });
    for (const [variant, value] of isSplit ? percentages : [])
      edits.push({ flag: name, action: "percent", variant, value });
    return write(...edits);
  };
  return (
    <FormDialog large title={name} action={t.addToDraft} onSubmit={submit}>
      {notice && <Notice tone="active">{notice}</Notice>}
      {!notice && ["disabled", "suspended"].includes(flag.state) && <Notice tone="warning">{t.flagDisabled}</Notice>}
      {targeting ? (
        <RuleFields
          variants={variants}
          rules={targeting.rules}
          onChange={(rules) => setTargeting({ ...targeting, rules })}
        />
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
      <fieldset class="stack tight">
        <legend>{t.everyoneElse}</legend>
        {(targeting || flag.shares.length === 0) && (
          <Segments
            label={t.everyoneElse}
            options={{ fixed: t.defaultVariant, split: t.percentage }}
            value={isSplit ? "split" : "fixed"}
            onChange={(kind) => setSplit(kind === "split")}
          />
        )}
        {isSplit && <PercentageFields flag={flag} typed={percentages} onChange={setPercentages} />}
      </fieldset>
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

interface PercentageProps {
  flag: Flag;
  /** The percentages as the user has typed them. The server turns them into weights. */
  typed: Map<string, string>;
  onChange: (typed: Map<string, string>) => void;
}

function PercentageFields({ flag, typed, onChange }: PercentageProps) {
  const shares = flag.shares.length > 0 ? flag.shares : [{ variant: flag.defaultVariant, share: 1 }];
  const rest = flag.offVariant ?? flag.defaultVariant;
  return (
    <>
      {flag.variants
        .filter((variant) => variant !== rest)
        .map((variant) => {
          const share = shares.find((each) => each.variant === variant)?.share ?? 0;
          const value = typed.get(variant) ?? String(Number((share * 100).toFixed(3)));
          const set = (input: string) => onChange(new Map(typed).set(variant, input));
          return (
            <div class="row">
              <strong>{variant}</strong>
              <RowInput inputMode="decimal" label={t.percentageOf(variant)} value={value} onValue={set} />%
              <input
                type="range"
                class="grow"
                aria-label={variant}
                value={Number(value) || 0}
                onInput={(event) => set(event.currentTarget.value)}
              />
            </div>
          );
        })}
      <small>{t.percentageHelp}</small>
    </>
  );
}
