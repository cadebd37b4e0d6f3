import { api } from "../api/http";
import { useLive, type Live } from "../api/live";
import type { InstanceCount, ListedFile } from "../api/types";
import { findDraft } from "./drafts";
import { Pill } from "../ui/status";
import { Table } from "../ui/table";
import { Ago } from "../ui/time";
import { t } from "../i18n/words";
import { at } from "./here";
import { Delivery, useCounts } from "./instances";

export function useFiles(env: string, app: string): Live<{ files: ListedFile[] }> {
  return useLive(api`envs/${env}/apps/${app}/files`);
}

export function applicationCrumbs(env: string, app: string) {
  return [
    { name: env, to: at.environment(env) },
    { name: app, to: at.application(env, app) },
  ];
}

export function FileTable({ files, counts = [] }: { files: ListedFile[]; counts?: InstanceCount[] }) {
  const hasOverlays = (name: string) => files.filter(({ file }) => file === name).length > 1;
  return (
    <Table
      dense
      rows={files.toSorted((a, b) => a.file.localeCompare(b.file))}
      empty={t.noFiles}
      columns={[
        {
          title: t.file,
          cell: (file) => (
            <>
              <a href={at.file(file)}>
                <strong>{file.file}</strong>
              </a>{" "}
              {findDraft(file) && <Pill tone="idle" label={t.draft} />}
            </>
          ),
        },
        { title: t.overlay, cell: ({ cluster }) => cluster },
        {
          title: t.release,
          cell: (row) =>
            hasOverlays(row.file) ? (
              <OverlayDelivery file={row} />
            ) : (
              <Delivery file={row} counts={counts.filter(({ file }) => file === row.file)} release={row.release} />
            ),
        },
        {
          title: t.lastChange,
          kind: "soft",
          cell: ({ author, time }) => (
            <>
              {author}, <Ago at={time} />
            </>
          ),
        },
      ]}
    />
  );
}

/** The counts of an application do not name the overlay, so each overlay requests its own. */
function OverlayDelivery({ file }: { file: ListedFile }) {
  return (
    <Delivery
      file={file}
      counts={useCounts(file.environment, file.application, file).value?.counts ?? []}
      release={file.release}
    />
  );
}
