import { api } from "../api/http";
import { ONCE, useLive } from "../api/live";
import type { EffectiveConfig, EffectiveTemplate, Instance } from "../api/types";
import { Card, Snippet } from "../ui/card";
import { Dialog } from "../ui/dialog";
import { Shown } from "../ui/shown";
import { Notice, Pill } from "../ui/status";
import { Table } from "../ui/table";
import { t } from "../i18n/words";
import { formatLabels } from "../text/labels";

/** What the server delivers to one instance, after imports, overlays, canary rules and placeholders. */
export function EffectiveDialog({ env, instance }: { env: string; instance: Instance }) {
  const { id, application, cluster, dataCentre: dataCenter, ip, labels } = instance;
  const effective = useLive<EffectiveConfig>(
    api`envs/${env}/apps/${application}/effective`,
    { instance: id, cluster, dataCenter, ip, labels: formatLabels(labels).join(","), secrets: "mask", render: "true" },
    ONCE,
  );
  return (
    <Dialog kind="large" title={`${t.effectiveConfig} · ${id}`}>
      <Shown of={effective}>
        {({ files, templates }) =>
          files.map(({ file, release, gray, keys }) => (
            <Card key={file} title={`${file} r${release}`} extra={gray && <Pill tone="active" label={t.canary} />}>
              {showTemplate(templates?.find((each) => each.file === file)) ?? (
                <Table
                  rows={keys}
                  empty={t.noKeys}
                  columns={[
                    { title: t.key, cell: ({ key }) => <code>{key}</code> },
                    {
                      title: t.value,
                      cell: ({ value, maskedValue, unresolved }) => (
                        <>
                          <code>{value ?? maskedValue}</code>
                          {unresolved && <small class="block">{t.unresolved(unresolved.join(", "))}</small>}
                        </>
                      ),
                    },
                    { title: t.source, kind: "text soft", cell: ({ layer }) => layer },
                  ]}
                />
              )}
            </Card>
          ))
        }
      </Shown>
    </Dialog>
  );
}

function showTemplate(template: EffectiveTemplate | undefined) {
  if (!template) return undefined;
  return template.error ? <Notice tone="failed">{template.error}</Notice> : <Snippet text={template.text ?? ""} />;
}
