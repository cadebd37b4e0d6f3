import {
  RangeSet,
  RangeSetBuilder,
  StateEffect,
  StateField,
  type EditorState,
  type Extension,
} from "@codemirror/state";
import { Decoration, EditorView, GutterMarker, WidgetType, gutter, type DecorationSet } from "@codemirror/view";
import { compare, lines } from "../text/lines";
import { displayText } from "../text/marks";

/** Lines of the old text that are not in the new one. */
class Removed extends WidgetType {
  constructor(readonly text: string[]) {
    super();
  }

  override eq(other: Removed): boolean {
    return other.text.join("\n") === this.text.join("\n");
  }

  override toDOM(): HTMLElement {
    const block = document.createElement("div");
    block.className = "removed";
    for (const each of this.text) {
      const line = document.createElement("del");
      line.textContent = displayText(each) || " ";
      block.append(line);
    }
    return block;
  }

  /** A click places the cursor, so that typing does not go to where the cursor was. */
  override ignoreEvent(): boolean {
    return false;
  }

  override get estimatedHeight(): number {
    return this.text.length * 20;
  }
}

class Sign extends GutterMarker {
  constructor(readonly sign: string) {
    super();
  }

  override toDOM(): Node {
    return document.createTextNode(this.sign);
  }
}

const ADDED = new Sign("+");
const REMOVED = new Sign("−");
const ADDED_LINE = Decoration.line({ class: "added" });

/** Compares with another text from now on. */
export const compareWith = StateEffect.define<string>();

interface Seen {
  base: string[];
  decorations: DecorationSet;
  added: RangeSet<GutterMarker>;
}

function look(state: EditorState, base: string[]): Seen {
  const decorations = new RangeSetBuilder<Decoration>();
  const added = new RangeSetBuilder<GutterMarker>();
  const { doc } = state;
  for (const each of compare(base, lines(doc.toString()))) {
    const atEnd = each.newFrom >= doc.lines;
    const place = atEnd ? doc.length : doc.line(each.newFrom + 1).from;
    if (each.oldTo > each.oldFrom) {
      const widget = new Removed(base.slice(each.oldFrom, each.oldTo));
      decorations.add(place, place, Decoration.widget({ widget, block: true, side: atEnd ? 1 : -1 }));
    }
    for (let line = each.newFrom; line < each.newTo; line++) {
      const { from } = doc.line(line + 1);
      decorations.add(from, from, ADDED_LINE);
      added.add(from, from, ADDED);
    }
  }
  return { base, decorations: decorations.finish(), added: added.finish() };
}

/** Marks, while it is written, what differs from a base. */
export function difference(base: string): Extension {
  const field = StateField.define<Seen>({
    create: (state) => look(state, lines(base)),
    update(seen, transaction) {
      const told = transaction.effects.find((each) => each.is(compareWith));
      if (!told && !transaction.docChanged) return seen;
      return look(transaction.state, told ? lines(told.value) : seen.base);
    },
    provide: (self) => EditorView.decorations.from(self, (seen) => seen.decorations),
  });
  const signs = gutter({
    class: "signs",
    markers: (view) => view.state.field(field).added,
    widgetMarker: (_, widget) => (widget instanceof Removed ? REMOVED : null),
    initialSpacer: () => ADDED,
  });
  return [field, signs];
}
