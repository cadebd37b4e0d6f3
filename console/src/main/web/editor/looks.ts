import { EditorView } from "@codemirror/view";

/** Colours come from the page's custom properties, so the editor follows its theme. */
export const looks = EditorView.theme({
  "&": { height: "100%", fontSize: "13px", color: "var(--text)", backgroundColor: "var(--ground)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--code)", lineHeight: "20px" },
  ".cm-content": { padding: "8px 0", caretColor: "var(--text)" },
  ".cm-cursor": { borderLeftColor: "var(--text)", borderLeftWidth: "2px" },
  ".cm-gutters": { color: "var(--soft)", backgroundColor: "var(--ground)", border: "none" },
  ".cm-lineNumbers .cm-gutterElement": { padding: "0 4px 0 16px" },
  ".signs .cm-gutterElement": { width: "16px", textAlign: "center", fontWeight: "600", color: "var(--text)" },
  ".cm-activeLine": { backgroundColor: "color-mix(in srgb, var(--accent) 6%, transparent)" },
  "&.cm-focused .cm-selectionBackground, .cm-selectionBackground": {
    background: "color-mix(in srgb, var(--accent) 24%, transparent) !important",
  },
  ".cm-selectionMatch": { backgroundColor: "color-mix(in srgb, var(--amber) 18%, transparent)" },
  // Translucent, because the selection is drawn behind it.
  ".secret": {
    padding: "1px 8px",
    color: "var(--violet)",
    backgroundColor: "color-mix(in srgb, var(--violet) 12%, transparent)",
    borderRadius: "9px",
  },
  ".added": { backgroundColor: "var(--green-tint)" },
  ".removed": { padding: "0 2px 0 6px", backgroundColor: "var(--red-tint)" },
  ".removed del": { display: "block", whiteSpace: "pre-wrap", textDecoration: "none", color: "var(--soft)" },
  ".cm-lintRange-error": {
    backgroundImage: "none",
    textDecoration: "underline wavy var(--red) 1px",
    textUnderlineOffset: "3px",
  },
  ".cm-lintPoint-error:after": { borderBottomColor: "var(--red)" },
  ".cm-tooltip": {
    color: "var(--text)",
    backgroundColor: "var(--ground)",
    border: "1px solid var(--line)",
    borderRadius: "6px",
  },
  ".cm-diagnostic-error": { padding: "4px 8px", borderLeft: "3px solid var(--red)" },
  ".cm-panels": { color: "var(--text)", backgroundColor: "var(--panel)" },
  ".cm-panels-top, .cm-panels-bottom": { border: "none" },
  ".cm-textfield, .cm-button": {
    font: "inherit",
    color: "var(--text)",
    background: "var(--ground)",
    border: "1px solid var(--line)",
    borderRadius: "4px",
  },
});
