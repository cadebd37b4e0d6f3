import type { ComponentChildren, JSX } from "preact";
import { useId, useRef } from "preact/hooks";
import { useKeys } from "./keys";
import { t } from "../i18n/words";
import { Button } from "./button";

type InputProps = JSX.InputHTMLAttributes<HTMLInputElement>;

interface FieldProps extends InputProps {
  label: string;
  help?: string;
  initial?: string | number;
  suggestions?: string[];
}

export function Field({ label, help, initial, suggestions, ...input }: FieldProps) {
  const list = useId();
  return (
    <label class="field">
      <span>{label}</span>
      <input type="text" autocomplete="off" defaultValue={initial?.toString()} list={suggestions && list} {...input} />
      {suggestions && (
        <datalist id={list}>
          {suggestions.map((value) => (
            <option value={value} />
          ))}
        </datalist>
      )}
      {help && <small>{help}</small>}
    </label>
  );
}

export function Checkbox({ children, ...input }: InputProps) {
  return (
    <label class="checkbox">
      <input type="checkbox" {...input} />
      {children}
    </label>
  );
}

interface SelectProps<T extends string> {
  label: string;
  /** Leaves the label to screen readers. */
  compact?: boolean;
  /** The values, or their labels by value. */
  options: readonly T[] | Record<T, string>;
  value: T;
  onChange: (value: T) => void;
}

export function Select<T extends string>({ label, compact, options, value, onChange }: SelectProps<T>) {
  const entries = Array.isArray(options)
    ? options.map((option: T) => [option, option])
    : Object.entries<string>(options);
  const select = (
    <select aria-label={label} value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
      {entries.map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </select>
  );
  return compact ? (
    select
  ) : (
    <label class="field">
      <span>{label}</span>
      {select}
    </label>
  );
}

interface FilterProps {
  label: string;
  value: string;
  onChange: (value: string) => void;
}

/** The filter of a list. The key `/` moves the focus to it. */
export function Filter({ label, value, onChange }: FilterProps) {
  const input = useRef<HTMLInputElement>(null);
  useKeys({ "/": () => input.current?.focus() });
  return (
    <input
      type="search"
      ref={input}
      size={26}
      aria-label={label}
      placeholder={label}
      value={value}
      onInput={(event) => onChange(event.currentTarget.value)}
    />
  );
}

/** Returns whether the texts of a row have every word of the filter. */
export function matchesFilter(filter: string, ...texts: (string | undefined)[]): boolean {
  const row = texts.join(" ").toLowerCase();
  return filter
    .toLowerCase()
    .split(/\s+/)
    .every((word) => row.includes(word));
}

interface ListEditorProps<Item> {
  label: string;
  addLabel: string;
  items: Item[];
  blank: Item;
  onChange: (items: Item[]) => void;
  children: (item: Item, update: (changes: Partial<Item>) => void) => ComponentChildren;
}

/** Edits a list of records, with one row of fields for each. */
export function ListEditor<Item>({ label, addLabel, items, blank, onChange, children }: ListEditorProps<Item>) {
  return (
    <fieldset class="stack tight">
      <legend>{label}</legend>
      {items.map((item, i) => (
        <div class="row" key={i}>
          {children(item, (changes) => onChange(items.with(i, { ...item, ...changes })))}
          <Button iconOnly icon="delete" label={t.remove} onClick={() => onChange(items.toSpliced(i, 1))} />
        </div>
      ))}
      <div>
        <Button icon="add" label={addLabel} onClick={() => onChange([...items, blank])} />
      </div>
    </fieldset>
  );
}

interface Pair {
  name: string;
  value: string;
}

export function PairsEditor({
  pairs,
  ...list
}: {
  label: string;
  addLabel: string;
  pairs: Pair[];
  onChange: (pairs: Pair[]) => void;
}) {
  return (
    <ListEditor {...list} items={pairs} blank={{ name: "", value: "" }}>
      {(pair, set) => (
        <>
          <RowInput label={t.pairName} value={pair.name} onValue={(name) => set({ name })} />=
          <RowInput label={t.value} value={pair.value} onValue={(value) => set({ value })} />
        </>
      )}
    </ListEditor>
  );
}

/** A required input in a row of a {@link ListEditor}. */
export function RowInput({
  label,
  onValue,
  ...input
}: InputProps & { label: string; onValue: (value: string) => void }) {
  return (
    <input
      required
      class={input.type ? "" : "grow"}
      aria-label={label}
      title={label}
      placeholder={label}
      onInput={(event) => onValue(event.currentTarget.value)}
      {...input}
    />
  );
}

/** Returns the list with the item added, or removed if it was there. */
export function toggleItem<T>(items: T[], item: T): T[] {
  return items.includes(item) ? items.filter((other) => other !== item) : [...items, item];
}
