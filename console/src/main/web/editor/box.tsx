import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Check } from "../api/types";
import { useKeys } from "../ui/keys";
import type { Editor, EditorOptions, Place } from "./editor";

interface Props extends EditorOptions {
  /** The place to select. */
  selection: Place | undefined;
  problem: Check["problem"];
  /** Moves the focus into the editor when it opens. */
  autofocus: boolean;
}

/** The text editor, which is loaded on first use. */
export function EditorBox(props: Props) {
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<Editor>();
  const latest = useRef(props);
  latest.current = props;

  useEffect(() => {
    const opening = import("./editor").then(({ openEditor }) =>
      host.current ? openEditor(host.current, () => latest.current) : undefined,
    );
    void opening.then(setEditor);
    return () => void opening.then((opened) => opened?.close());
  }, []);
  useLayoutEffect(() => editor?.write(props.text), [editor, props.text]);
  useEffect(() => editor?.compareWith(props.base), [editor, props.base]);
  useEffect(() => props.selection && editor?.select(props.selection), [editor, props.selection]);
  useEffect(() => editor?.mark(props.problem), [editor, props.problem]);
  useEffect(() => void (props.autofocus && editor?.focus()), [editor]);
  useKeys({ e: () => editor?.focus() });

  return <div class="editor" aria-busy={!editor} ref={host} />;
}
