import type { CanaryPreview } from "../api/generated";
import { UnreachableNotices } from "../components/instances";
import { t, translate } from "../i18n/words";
import { formatLabels } from "../text/labels";
import { Card } from "../ui/card";
import { Notice, Pill } from "../ui/status";
import { Table } from "../ui/table";

/** The instances that a canary rule selects, and why it leaves out the others. */
export function CanaryMatches({ preview }: { preview: CanaryPreview }) {
  const { count, selected, instances } = preview;
  return (
    <>
      <UnreachableNotices of={preview} />
      <Notice tone={selected === 0 || selected === count ? "warning" : "active"}>
        {selected === 0 ? t.canarySelectsNone : t.canarySelects(selected, count)}
      </Notice>
      {count > 0 && (
        <Card>
          <Table
            dense
            rows={instances}
            portion={5}
            columns={[
              { cell: ({ instance }) => <strong>{instance.id}</strong> },
              {
                kind: "text soft",
                cell: ({ instance: { application, ip, labels } }) =>
                  [application, ip, ...formatLabels(labels)].filter(Boolean).join(" · "),
              },
              {
                kind: "narrow",
                cell: ({ match }) => (
                  <Pill tone={match === "selected" ? "active" : "idle"} label={translate(t.canaryMatches, match)} />
                ),
              },
            ]}
          />
        </Card>
      )}
      {count > instances.length && <small>{t.furtherEntries(count - instances.length)}</small>}
    </>
  );
}
