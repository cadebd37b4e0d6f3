import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Problem } from "../api/http";
import { t } from "../i18n/words";
import { Checkbox } from "./fields";

/** A field that the user and somebody else have changed to different values. */
interface FieldConflict {
  label: string;
  /** The name of the choice in the form. It includes the other value, so that a choice covers no later change. */
  name: string;
  mine: ComponentChildren;
  theirs: ComponentChildren;
}

/** A form shows this failure with both values, and has the user's choices when it is submitted again. */
export class EditConflict extends Problem {
  constructor(readonly fields: FieldConflict[]) {
    super(0, "", t.changedMeanwhile);
  }
}

/** The edit of a form. Values that only make sense together belong in one field. */
export interface Edit<T> {
  /** What the form showed when the user began. */
  shown: T;
  /** What the form has now. */
  edited: Partial<T>;
  /** The submitted form, for the choices after a conflict. */
  values: { all: (name: string) => string[] };
  /** Renders the fields that are not just text or a list. */
  show?: { [Field in keyof T]?: (value: T[Field]) => ComponentChildren };
}

/** Returns the present state with only the fields that the user has changed. Throws an {@link EditConflict}. */
export function applyEdit<T extends object>(current: T, { shown, edited, values, show }: Edit<T>): T {
  const merged = { ...current };
  const conflicts: FieldConflict[] = [];
  for (const field of Object.keys(edited) as (keyof T & string)[]) {
    const value = edited[field] as T[typeof field];
    const [before, mine, theirs] = [shown[field], value, current[field]].map(toCanonical);
    if (mine === before || mine === theirs) continue;
    const name = `conflict ${field} ${theirs}`;
    if (values.all(name)[0] !== "theirs") merged[field] = value;
    if (theirs === before) continue;
    const render = show?.[field] ?? showPlain;
    conflicts.push({
      label: nameField(field),
      name,
      mine: render(value),
      theirs: render(current[field]),
    });
  }
  if (conflicts.some(({ name }) => values.all(name).length === 0)) throw new EditConflict(conflicts);
  return merged;
}

/** A field has the name of its label's text. */
export function nameField(field: string): string {
  const word = { grants: "permissions", guards: "protectionGuards" }[field] ?? field;
  const label: unknown = t[word as keyof typeof t];
  return typeof label === "string" ? label : field;
}

/** The server omits what is empty or false, and orders the members of an object in its own way. */
function toCanonical(value: unknown): string {
  if (!(value instanceof Object)) return value || value === 0 ? JSON.stringify(value) : "";
  return Object.entries(value)
    .map(([name, member]) => [name, toCanonical(member)])
    .filter(([, member]) => member)
    .map((entry) => JSON.stringify(entry))
    .sort()
    .join();
}

function showPlain(value: unknown): ComponentChildren {
  const items = value instanceof Object && !Array.isArray(value) ? Object.entries(value).map(joinPair) : [value].flat();
  return <code>{items.join(", ") || t.emptyValue}</code>;
}

const joinPair = (pair: unknown[]) => pair.join("=");

/** Asks which value of each field is to stay. */
export function ConflictChoices({ conflict }: { conflict: EditConflict }) {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => element.current!.scrollIntoView({ block: "center" }), []);
  return (
    <div ref={element} class="stack">
      {conflict.fields.map(({ label, name, mine, theirs }) => (
        <Sides key={name} label={label} name={name} sides={{ mine, theirs }} />
      ))}
    </div>
  );
}

type Side = keyof typeof t.conflictSides;

interface SidesProps {
  label: string;
  name: string;
  sides: Partial<Record<Side, ComponentChildren>>;
}

/** The sides of one conflict, of which the user must choose one. */
export function Sides({ label, name, sides }: SidesProps) {
  return (
    <fieldset class="row">
      <legend>{label}</legend>
      {Object.entries(sides).map(([side, value]) => (
        <div class="conflict-side inset">
          <Checkbox type="radio" required name={name} value={side}>
            {t.conflictSides[side as Side]}
          </Checkbox>
          <div>{value}</div>
        </div>
      ))}
    </fieldset>
  );
}
