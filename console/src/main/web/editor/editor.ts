import { completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { setDiagnostics } from "@codemirror/lint";
import { highlightSelectionMatches, searchKeymap } from "@codemirror/search";
import { EditorState, Transaction, type ChangeSpec, type Extension, type Text } from "@codemirror/state";
import {
  EditorView,
  drawSelection,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import type { Check } from "../api/types";
import { restoreLineEnds } from "../text/line-ends";
import { compare, lines } from "../text/lines";
import type { KnownKey } from "../text/schema";
import { localize } from "../i18n/server";
import { completion } from "./complete";
import { compareWith, difference } from "./difference";
import { languageOf } from "./language";
import { looks } from "./looks";
import { secretMasks } from "./secrets";

/** A range of text. Lines and columns count from 1, and the end is exclusive. */
export interface Place {
  line: number;
  column: number;
  endLine: number;
  endColumn: number;
}

export interface Editor {
  write(text: string): void;
  compareWith(base: string): void;
  select(place: Place): void;
  /** Underlines the place of a problem. */
  mark(problem: Check["problem"]): void;
  focus(): void;
  close(): void;
}

/** All texts have the file's own line ends. */
export interface EditorOptions {
  file: string;
  text: string;
  /** The text that edits are marked against. */
  base: string;
  readOnly: boolean;
  /** The keys that the file's schema describes. */
  keys: KnownKey[];
  onChange: (text: string) => void;
}

/** Opens an editor in a shadow root, where its styles are constructed style sheets that the security policy allows. */
export function openEditor(host: HTMLElement, options: () => EditorOptions): Editor {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  // The last text that came from outside supplies the line ends, because CodeMirror keeps only line feeds.
  let original = options().text;
  let current = original;
  const report = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
    if (!docChanged || transactions.some((transaction) => transaction.annotation(Transaction.remote))) return;
    current = restoreLineEnds(original, state.doc.toString());
    options().onChange(current);
  });
  const view = new EditorView({ root, parent: root, doc: original, extensions: [report, createExtensions(options)] });
  return {
    write(text) {
      if (text === current) return;
      current = original = text;
      // Not undoable: undoing a merge would silently revert the other person's release.
      view.dispatch({
        changes: findChanges(view.state.doc.toString(), lines(text).join("\n")),
        annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(false)],
      });
    },
    compareWith: (base) => view.dispatch({ effects: compareWith.of(base) }),
    select({ line, column, endLine, endColumn }) {
      const anchor = toOffset(view.state.doc, line, column);
      view.dispatch({
        selection: { anchor, head: toOffset(view.state.doc, endLine, endColumn) },
        effects: EditorView.scrollIntoView(anchor, { y: "center" }),
      });
      view.focus();
    },
    mark(problem) {
      const { doc } = view.state;
      const { line, column = 1, detail = "" } = problem ?? {};
      view.dispatch(
        setDiagnostics(
          view.state,
          line
            ? [
                {
                  from: toOffset(doc, line, column),
                  to: toOffset(doc, line, Infinity),
                  severity: "error",
                  message: localize(detail),
                },
              ]
            : [],
        ),
      );
    },
    focus: () => view.focus(),
    close: () => view.destroy(),
  };
}

/** Replaces only what differs, so that the cursor stays in its line and a mask stays selected. */
function findChanges(before: string, after: string): ChangeSpec {
  const split = (text: string) => text.split(/(?<=\n)|(?=\{sealed:)/);
  const [old, next] = [split(before), split(after)];
  const offset = (count: number) => old.slice(0, count).reduce((sum, { length }) => sum + length, 0);
  return compare(old, next).map(({ oldFrom, oldTo, newFrom, newTo }) => ({
    from: offset(oldFrom),
    to: offset(oldTo),
    insert: next.slice(newFrom, newTo).join(""),
  }));
}

function toOffset(doc: Text, line: number, column: number): number {
  const { from, to } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  return Math.min(to, from + Math.max(0, column - 1));
}

function createExtensions(options: () => EditorOptions): Extension {
  const { file, base, readOnly } = options();
  return [
    lineNumbers(),
    difference(base),
    history(),
    drawSelection(),
    indentOnInput(),
    bracketMatching(),
    highlightActiveLine(),
    highlightSelectionMatches(),
    highlightSpecialChars(),
    languageOf(file),
    completion(file, () => options().keys),
    secretMasks,
    looks,
    EditorState.readOnly.of(readOnly),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ "aria-label": file, tabindex: "0" }),
    // Ctrl+Enter is the page's shortcut, and must not insert a line.
    keymap.of([
      { key: "Mod-Enter", run: () => true },
      ...completionKeymap,
      ...searchKeymap,
      ...historyKeymap,
      ...defaultKeymap,
      indentWithTab,
    ]),
  ];
}
