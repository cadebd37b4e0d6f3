import { filePath } from "../../api/files";
import type { ImpactResponse } from "../../api/generated";
import { useLive } from "../../api/live";
import type { Coordinate, FileSettings } from "../../api/types";
import { at } from "../../components/here";
import { Card } from "../../ui/card";
import { Table } from "../../ui/table";
import { Ago } from "../../ui/time";
import { t } from "../../i18n/words";

type Importer = ImpactResponse["instances"][number];

/** Polls the instances of other applications that import a public file. */
export function useImporters(file: Coordinate): Importer[] {
  const isPublic = useLive<FileSettings>(`${filePath(file)}/settings`, {}, 30).value?.public;
  const impact = useLive<ImpactResponse>(
    isPublic ? `${filePath(file)}/blast` : undefined,
    { cluster: file.cluster },
    30,
  );
  return impact.value?.instances.filter(({ application }) => application !== file.application) ?? [];
}

export function Importers({ env, importers }: { env: string; importers: Importer[] }) {
  return (
    <Card title={t.importingInstances(importers.length)}>
      <Table
        dense
        rows={importers}
        columns={[
          { title: t.instance, cell: ({ id }) => <strong>{id}</strong> },
          {
            title: t.application,
            cell: ({ application }) => <a href={at.application(env, application)}>{application}</a>,
          },
          { title: t.connected, kind: "narrow soft", cell: ({ connected }) => <Ago at={connected} /> },
        ]}
      />
    </Card>
  );
}
