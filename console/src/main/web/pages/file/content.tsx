import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import { filePath, parseKeys, type Version } from "../../api/files";
import { ONCE, useLive, useReading, useRetained } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { Check, Coordinate, Releases } from "../../api/types";
import { EditorBox } from "../../editor/box";
import { setQuery } from "../../components/here";
import { useKeys } from "../../ui/keys";
import { useCheck, useEditing, type Editing } from "../../release/editing";
import { MergeNotice } from "../../release/merge-notice";
import { ReleaseBar } from "../../release/release-bar";
import { RollbackDialog } from "../../release/rollback-dialog";
import { describeLineEnds } from "../../text/line-ends";
import { Button, Segments } from "../../ui/button";
import { Card, Empty } from "../../ui/card";
import { openDialog } from "../../ui/dialog";
import { Shown } from "../../ui/shown";
import { Notice } from "../../ui/status";
import { t } from "../../i18n/words";
import { BacktestButton } from "../policies/backtest";
import { wasCurrent } from "./history";
import { InheritedKeys } from "./inherited-keys";
import { KeyTable } from "./key-table";
import { useSchema } from "./schema";

interface Props {
  file: Coordinate;
  current: Version;
  query: URLSearchParams;
}

/** The content of a file as a table of keys or as text. Both edit the same draft. */
export function FileContent({ file, current, query }: Props) {
  const editing = useEditing(file, current);
  const check = useCheck(editing);
  const [typing, setTyping] = useState(false);
  const [startedEmpty] = useState(editing.draft.content.text === "");
  const [autofocus, setAutofocus] = useState(startedEmpty);
  const { base } = editing.draft;
  const released = useRetained(
    useReading(
      base.release,
      async (signal) => ({
        release: base.release,
        ...(base.release ? await parseKeys(file, base, signal) : { format: "", keys: [] }),
      }),
      ONCE,
    ),
  );
  const keyless = ["text", "binary"].includes(released.value?.format ?? "") || released.problem?.status === 400;
  const view = keyless ? "text" : (query.get("view") ?? (startedEmpty ? "text" : "table"));
  const chosen = query.get("key") ?? "";
  useKeys({
    e: () => {
      setAutofocus(true);
      setQuery({ view: "text" });
    },
  });

  const switcher = !keyless && (
    <Segments<string>
      label={t.view}
      options={t.views}
      value={view}
      onChange={(next) => setQuery({ view: next, key: undefined })}
    />
  );
  return (
    <>
      <MergeNotice editing={editing} />
      {current.release === 0 && <RestoreNotice file={file} />}
      {view === "text" ? (
        <TextView
          editing={editing}
          switcher={switcher}
          chosen={chosen}
          line={Number(query.get("line"))}
          problem={check.value?.problem}
          autofocus={autofocus}
          binary={released.value?.format === "binary"}
        />
      ) : (
        <Shown of={released}>
          {({ keys, release }) => (
            <KeyTable
              editing={editing}
              released={keys}
              loading={release !== base.release}
              changes={check.value?.keys ?? []}
              switcher={switcher}
              chosen={chosen}
              onTyping={setTyping}
            />
          )}
        </Shown>
      )}
      {view !== "text" && released.value && <InheritedKeys file={file} own={released.value.keys} />}
      <ReleaseBar editing={editing} check={check} typing={typing} />
    </>
  );
}

interface TextViewProps {
  editing: Editing;
  switcher: ComponentChildren;
  chosen: string;
  /** The line that the address names, or 0. */
  line: number;
  problem: Check["problem"];
  autofocus: boolean;
  binary: boolean;
}

function TextView({ editing, switcher, chosen, line, problem, autofocus, binary }: TextViewProps) {
  const { file, content, base } = editing.draft;
  const schemaKeys = useSchema(file);
  const selection = useReading(
    chosen || undefined,
    async (signal) =>
      (await parseKeys(file, content, signal)).keys.findLast(({ key, profile }) => key === chosen && !profile),
    ONCE,
  ).value;
  const lineStart = useMemo(() => (line > 0 ? { line, column: 1, endLine: line, endColumn: 1 } : undefined), [line]);
  const forbidden = checkPermission(file, "edit");
  if (binary || content.encoding === "bytes")
    return (
      <Card extra={switcher}>
        <Empty text={t.notText} />
      </Card>
    );
  return (
    <Card
      extra={
        <>
          {switcher}
          <small>{forbidden ?? t.secretHelp}</small>
        </>
      }
      actions={
        <>
          <small>
            {content.encoding.toUpperCase()} {describeLineEnds(content.text)}
          </small>
          {file.file.endsWith(".policy") && <BacktestButton file={file} text={content.text} />}
        </>
      }
    >
      <EditorBox
        file={file.file}
        text={content.text}
        base={base.text}
        readOnly={forbidden !== undefined}
        keys={schemaKeys}
        selection={selection ?? lineStart}
        problem={problem}
        autofocus={autofocus}
        onChange={editing.setText}
      />
    </Card>
  );
}

function RestoreNotice({ file }: { file: Coordinate }) {
  const last = useLive<Releases>(`${filePath(file)}/releases`, { cluster: file.cluster }, 600).value?.releases.find(
    wasCurrent,
  );
  if (!last) return null;
  return (
    <Notice
      tone="idle"
      action={
        <Button
          label={t.restore}
          blocked={checkPermission(file, "rollback")}
          onClick={() => openDialog(<RollbackDialog file={file} from={0} to={last.release} />)}
        />
      }
    >
      {t.fileDeleted}
    </Notice>
  );
}
