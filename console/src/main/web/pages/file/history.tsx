import { useState } from "preact/hooks";
import { filePath, readVersion } from "../../api/files";
import { useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { Coordinate, ListedRelease, Releases } from "../../api/types";
import { ReleaseDiff } from "../../components/difference";
import { at, setQuery } from "../../components/here";
import { downloadContent } from "../../components/transfer";
import { RollbackDialog, type Move } from "../../release/rollback-dialog";
import { displayText } from "../../text/marks";
import { WriteOutcomePill } from "../../release/write-table";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { Dialog, openDialog } from "../../ui/dialog";
import { Select } from "../../ui/fields";
import { Shown } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { Pager, Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { t } from "../../i18n/words";

const PAGE = 50;

export function wasCurrent({ outcome = "released" }: ListedRelease): boolean {
  return outcome === "released";
}

/** The releases of a file, newest first. The query names two of them to compare. */
export function FileHistory({ file, query }: { file: Coordinate; query: URLSearchParams }) {
  const [before, setBefore] = useState<number>();
  const history = useLive<Releases>(`${filePath(file)}/releases`, { cluster: file.cluster, limit: PAGE, before });
  const releases = history.value?.releases.filter(({ hidden }) => !hidden) ?? [];
  const to = Number(query.get("to"));
  return (
    <>
      {to > 0 && (
        <Comparison
          file={file}
          from={Number(query.get("from"))}
          to={to}
          releases={[history.value?.current ?? 0, ...releases.map(({ release }) => release)]}
        />
      )}
      <Card>
        <Shown of={history}>
          {({ current, before: older }) => (
            <>
              <Table
                dense
                rows={releases}
                rowKey={({ release }) => release}
                empty={t.notReleased}
                columns={[
                  {
                    title: t.release,
                    kind: "narrow",
                    cell: (row) => (
                      <>
                        <strong>r{row.release}</strong>{" "}
                        {row.release === current ? <Pill tone="done" label={t.current} /> : <OutcomePill {...row} />}
                      </>
                    ),
                  },
                  {
                    title: t.releaseNote,
                    kind: "text",
                    cell: ({ kind, message, emergency }) => (
                      <>
                        {emergency && <Pill tone="warning" label={t.emergencyRelease} />} <KindPill kind={kind} />{" "}
                        {message}
                      </>
                    ),
                  },
                  {
                    title: t.author,
                    kind: "soft",
                    cell: ({ author, time, activated }) => (
                      <>
                        {author}, <Time at={activated ?? time} />
                      </>
                    ),
                  },
                  { kind: "actions", cell: (row) => <ReleaseActions file={file} row={row} current={current ?? 0} /> },
                ]}
              />
              <Pager current={before} next={older} onChange={setBefore} />
            </>
          )}
        </Shown>
      </Card>
    </>
  );
}

function OutcomePill({ outcome = "released", result, stopped }: ListedRelease) {
  if (outcome === "released") return null;
  if (result) return <WriteOutcomePill outcome={result} stopped={stopped} />;
  return <Pill tone={outcome === "aborted" ? "failed" : "active"} label={t.outcomes[outcome]} />;
}

export function KindPill({ kind }: { kind: string }) {
  if (kind === "TUNING") return <Pill tone="tuned" label={t.autoTuned} />;
  return kind === "ROLLBACK" ? <Pill tone="reverted" label={t.rollback} /> : null;
}

function ReleaseActions({ file, row, current }: { file: Coordinate; row: ListedRelease; current: number }) {
  const view = async () => {
    const version = await readVersion(file, row.release);
    openDialog(
      <Dialog kind="large" title={`${file.file} r${row.release}`}>
        <div>
          <Button icon="download" label={t.download} onClick={() => downloadContent(file.file, version)} />
        </div>
        <code class="inset">{displayText(version.text)}</code>
      </Dialog>,
    );
  };
  return (
    <>
      {row.release !== current && wasCurrent(row) && (
        <Button
          label={t.restore}
          blocked={checkPermission(file, "rollback")}
          onClick={() => openDialog(<RollbackDialog file={file} from={current} to={row.release} />)}
        />
      )}
      <Button label={t.view} onClick={view} />
      <Button
        label={t.diff}
        href={at.file(file, { tab: "releases", from: row.parent ?? undefined, to: row.release })}
      />
    </>
  );
}

function Comparison({ file, from, to, releases }: Move & { releases: number[] }) {
  const options = Object.fromEntries(
    [from, to, ...releases].filter(Boolean).map((release) => [release, `r${release}`]),
  );
  return (
    <Card
      title={t.diff}
      extra={
        <>
          <Select<string>
            compact
            label={t.from}
            options={{ ...options, 0: t.previousRelease }}
            value={String(from)}
            onChange={(release) => setQuery({ from: release })}
          />
          →
          <Select<string>
            compact
            label={t.to}
            options={options}
            value={String(to)}
            onChange={(release) => setQuery({ to: release })}
          />
        </>
      }
      actions={
        <Button iconOnly icon="close" label={t.close} onClick={() => setQuery({ from: undefined, to: undefined })} />
      }
    >
      <ReleaseDiff file={file} from={from} to={to} />
    </Card>
  );
}
