import { api, call } from "../../api/http";
import type { BacktestResult, Coordinate } from "../../api/types";
import { ValueChange } from "../../components/values";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { Dialog, openDialog } from "../../ui/dialog";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t } from "../../i18n/words";

/** Shows what the policies in a text would have done in the last hour. Changes nothing. */
export function BacktestButton({ file, text }: { file: Coordinate; text: string }) {
  const run = async () => {
    const { policies } = await call<{ policies: BacktestResult[] }>(
      "POST",
      api`envs/${file.environment}/apps/${file.application}/tune/backtest`,
      { body: text, query: { cluster: file.cluster } },
    );
    openDialog(
      <Dialog kind="large" title={`${t.backtest} · ${t.periods[60]}`}>
        {policies.map(({ policy, changes, ticks, first }) => (
          <Card title={policy} extra={t.wouldChange(changes, ticks)}>
            <Table
              rows={first}
              columns={[
                { kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
                { cell: ({ from, to }) => <ValueChange before={from} after={to} /> },
                { kind: "text", cell: ({ reason }) => localize(reason) },
              ]}
            />
          </Card>
        ))}
      </Dialog>,
    );
  };
  return <Button label={t.backtest} onClick={run} />;
}
