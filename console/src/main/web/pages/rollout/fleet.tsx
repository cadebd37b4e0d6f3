import { useState } from "preact/hooks";
import type { InstanceState, Phase, RolloutInstance } from "../../api/types";
import { Button } from "../../ui/button";
import { Card, Empty } from "../../ui/card";
import { Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";
import { Grid } from "./grid";
import { INSTANCE_TONES } from "./states";

/** More instances are drawn on a canvas instead of as named tiles. */
const TILES_MAX = 60;

interface Props {
  instances: RolloutInstance[];
  notAsked: number;
  phase: Phase;
}

/** The instances of a rollout by state. Those that need attention are always listed with their reasons. */
export function Fleet({ instances, notAsked, phase }: Props) {
  const [asTable, setAsTable] = useState(false);
  const names = t.instanceStates;
  const groups = (Object.keys(INSTANCE_TONES) as InstanceState[])
    .map((state) => ({ state, members: instances.filter((instance) => instance.state === state) }))
    .filter(({ members }) => members.length > 0);
  const listed = groups
    .flatMap(({ members }) => members)
    .filter(
      ({ state, reason, restarted }) =>
        asTable || ["REJECTED", "FAILED", "LOST", "RESTARTING"].includes(state) || (restarted && reason),
    );
  return (
    <Card
      title={t.instances}
      extra={<small>{groups.map(({ state, members }) => t.inState(members.length, names[state])).join(" · ")}</small>}
      actions={
        instances.length > 0 && (
          <Button label={asTable ? t.showTiles : t.showTable} onClick={() => setAsTable(!asTable)} />
        )
      }
    >
      <Table
        rows={listed}
        columns={[
          { kind: "narrow", cell: ({ state }) => <Pill tone={INSTANCE_TONES[state]} label={names[state]} /> },
          {
            kind: "text",
            cell: ({ id, reason }) => (
              <>
                <strong>{id}</strong> <span class="block">{localize(reason)}</span>
              </>
            ),
          },
          { kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
        ]}
      />
      {instances.length === 0 && notAsked === 0 && (
        <Empty text={phase === "QUEUED" || phase === "PENDING" ? t.instancesNotChosen : t.nobodyToAsk} />
      )}
      {instances.length > 0 && !asTable && (
        <div class="padded">
          {instances.length > TILES_MAX ? (
            <Grid instances={instances} />
          ) : (
            <div class="tiles row">
              {instances
                .toSorted((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }))
                .map(({ id, state }) => (
                  <Pill tone={INSTANCE_TONES[state]} label={id} hint={names[state]} />
                ))}
            </div>
          )}
        </div>
      )}
      {notAsked > 0 && <p class="pager soft">{t.notAsked(notAsked)}</p>}
    </Card>
  );
}
