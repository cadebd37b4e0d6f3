import {
  EditorSelection,
  EditorState,
  Transaction,
  type ChangeSpec,
  type Extension,
  type Text,
} from "@codemirror/state";
import { Decoration, EditorView, MatchDecorator, ViewPlugin, WidgetType, type ViewUpdate } from "@codemirror/view";
import { CIPHERTEXTS, MARK, maskSecret } from "../text/marks";

/** What a format allows directly outside the quotes of a value. */
const SEPARATOR = /^[\s,:=[\]{}<>/]?$/;
const LINE_END = /^\n?$/;

/** The range of a ciphertext, without its quotes. */
interface Mask {
  anchor: number;
  head: number;
  quoted: boolean;
}

class SecretChip extends WidgetType {
  constructor(private readonly label: string) {
    super();
  }

  override toDOM(view: EditorView): HTMLElement {
    const chip = Object.assign(document.createElement("span"), { className: "secret", textContent: this.label });
    chip.onmousedown = (event) => {
      event.preventDefault();
      const position = view.posAtDOM(chip);
      view.dispatch({ selection: findMask(view.state.doc, position, position) });
      view.focus();
    };
    return chip;
  }
}

const matcher = new MatchDecorator({
  regexp: new RegExp(CIPHERTEXTS),
  decoration: ([secret]) => Decoration.replace({ widget: new SecretChip(maskSecret(secret)) }),
});

const chips = ViewPlugin.define(
  (view) => ({
    chips: matcher.createDeco(view),
    update(update: ViewUpdate) {
      this.chips = matcher.updateDeco(update, this.chips);
    },
  }),
  {
    decorations: ({ chips }) => chips,
    provide: (plugin) => EditorView.atomicRanges.of((view) => view.plugin(plugin)?.chips ?? Decoration.none),
  },
);

/** Returns the mask that a range touches, or whose quotes it touches. A range that has the mask and more does not count. */
function findMask(doc: Text, from: number, to: number): Mask | undefined {
  for (const line of [doc.lineAt(from), doc.lineAt(to)])
    for (const { index, 0: secret } of line.text.matchAll(CIPHERTEXTS)) {
      const [anchor, head] = [line.from + index, line.from + index + secret.length];
      const quotes = /^(""|'')$/.test(line.text.charAt(index - 1) + line.text.charAt(index + secret.length)) ? 1 : 0;
      const removed = from <= anchor && to >= head && to - from > secret.length;
      if (!removed && from <= head + quotes && to >= anchor - quotes) return { anchor, head, quoted: quotes > 0 };
    }
  return undefined;
}

/** Returns whether an edit that touches a mask attaches nothing to it. `neighbor` is the edit's new character on the mask's side. */
function isDetached(doc: Text, { anchor, head, quoted }: Mask, from: number, to: number, neighbor: string): boolean {
  if (from > head || to < anchor) return from < to || SEPARATOR.test(neighbor);
  if (from < head && to > anchor) return false;
  const previous = from === head ? doc.sliceString(head, head + 1) : doc.sliceString(anchor - 1, anchor);
  if (from < to && neighbor === previous) return true;
  return !quoted && LINE_END.test(neighbor) && (from === head || LINE_END.test(previous));
}

/** An edit that would attach something to a mask replaces it. One without text, or of a part of the ciphertext, only selects it. */
const keepWhole = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || transaction.annotation(Transaction.remote)) return transaction;
  const { doc } = transaction.startState;
  const changes: ChangeSpec[] = [];
  let selection: EditorSelection | undefined;
  transaction.changes.iterChanges((from, to, newFrom, newTo, inserted) => {
    const text = inserted.toString();
    const mask = findMask(doc, from, to);
    const side = mask && from >= mask.head ? newFrom : newTo - 1;
    const deleted = from === mask?.anchor && to === mask.head && !text;
    if (!mask || deleted || isDetached(doc, mask, from, to, transaction.newDoc.sliceString(side, side + 1)))
      return void changes.push({ from, to, insert: text });
    const { anchor, head } = mask;
    selection = EditorSelection.single(anchor, head);
    if (!text.trim() || [from, to].some((end) => end > anchor && end < head)) return;
    const range = from === to ? { from: anchor, to: head } : { from: Math.min(from, anchor), to: Math.max(to, head) };
    // The author may be typing the mark, and a mark would disable a placeholder. The server keeps the key secret without one.
    const unmarked = /^[{$]/.test(text) || doc.lineAt(anchor).text.includes("${");
    changes.push({ ...range, insert: unmarked ? text : MARK + text });
    selection = EditorSelection.single(range.to);
  });
  if (!selection) return transaction;
  const kept = transaction.startState.changes(changes);
  return { changes: kept, selection: selection.map(kept), userEvent: transaction.annotation(Transaction.userEvent) };
});

/** Shows each encrypted value as one mask, which is selected, replaced and deleted only as a whole. */
export const secretMasks: Extension = [chips, keepWhole];
