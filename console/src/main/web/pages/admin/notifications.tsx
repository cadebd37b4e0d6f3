import { api, invalidInput } from "../../api/http";
import { mutate, useLive } from "../../api/live";
import { checkAdministrator, checkPermission } from "../../api/rights";
import type { Channel, NotificationDelivery } from "../../api/types";
import { Button } from "../../ui/button";
import { Card } from "../../ui/card";
import { FormDialog, confirmAction, openDialog } from "../../ui/dialog";
import { Field } from "../../ui/fields";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Time } from "../../ui/time";
import { showToast } from "../../ui/toast";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { ChannelDialog } from "./channel-dialog";
import { ProblemNotices } from "../../components/problems";

const DELIVERY_TONES = { pending: "active", delivered: "done", failed: "failed" } as const;
const DESTINATIONS = api`notifications/destinations`;

export function NotificationsPage({ env }: { env: string }) {
  const forbidden = checkPermission({ environment: env, application: "*", file: "*" }, "admin");
  return (
    <Page
      title={t.notifications}
      actions={
        <Button
          icon="add"
          kind="primary"
          label={t.newChannel}
          blocked={forbidden}
          onClick={() => openDialog(<ChannelDialog env={env} />)}
        />
      }
    >
      <ProblemNotices env={env} about={[]} />
      {forbidden ? (
        <Notice tone="idle">{forbidden}</Notice>
      ) : (
        <>
          <Channels env={env} />
          {!checkAdministrator() && <Destinations />}
          <Deliveries env={env} />
        </>
      )}
    </Page>
  );
}

function Channels({ env }: { env: string }) {
  const pathOf = ({ name }: Channel) => api`envs/${env}/notifications/channels/${name}`;
  const send = async (channel: Channel) => {
    const result = await mutate<NotificationDelivery>("POST", `${pathOf(channel)}/test`);
    if (result.state !== "delivered") throw invalidInput(result.error);
    showToast(t.testDelivered);
  };
  const test = (channel: Channel) =>
    channel.type === "spring-cloud-bus"
      ? confirmAction({ action: t.sendTest, effect: t.busTestEffect, run: () => send(channel) })
      : send(channel);
  const remove = (channel: Channel) =>
    confirmAction({
      action: t.removeNamed(channel.name),
      effect: t.removeChannelEffect,
      run: () => mutate("DELETE", pathOf(channel)),
    });
  return (
    <Card title={t.channels}>
      <Shown of={useLive<{ channels: Channel[] }>(api`envs/${env}/notifications/channels`, {}, 30)}>
        {({ channels }) => (
          <Table
            rows={channels}
            rowKey={({ name }) => name}
            empty={t.noChannels}
            columns={[
              {
                title: t.name,
                kind: "narrow",
                cell: ({ name, type }) => (
                  <>
                    <strong>{name}</strong>
                    <small class="block">{translate(t.channelTypes, type)}</small>
                  </>
                ),
              },
              {
                title: t.destination,
                cell: ({ destination, permitted }) => (
                  <>
                    {destination} {!permitted && <Pill tone="failed" label={t.notPermitted} />}
                  </>
                ),
              },
              {
                title: t.events,
                kind: "soft",
                cell: ({ events, applications }) => (
                  <>
                    {events.map((event) => translate(t.eventTypes, event)).join(", ")}
                    <strong class="block">{applications.join(", ")}</strong>
                  </>
                ),
              },
              {
                kind: "actions",
                cell: (channel) => (
                  <>
                    <Button label={t.sendTest} onClick={() => test(channel)} />
                    <Button label={t.edit} onClick={() => openDialog(<ChannelDialog env={env} channel={channel} />)} />
                    <Button
                      iconOnly
                      icon="delete"
                      label={t.removeNamed(channel.name)}
                      onClick={() => remove(channel)}
                    />
                  </>
                ),
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

function Destinations() {
  const add = () =>
    openDialog(
      <FormDialog
        title={t.permitDestination}
        action={t.save}
        onSubmit={(values) => mutate("POST", DESTINATIONS, { body: { destinations: [values.text("origin")] } })}
      >
        <Field name="origin" required label={t.destination} help={t.originHelp} />
      </FormDialog>,
    );
  const remove = (destination: string) =>
    confirmAction({
      action: t.remove,
      effect: t.removeDestinationEffect(destination),
      run: () => mutate("DELETE", DESTINATIONS, { query: { destination } }),
    });
  return (
    <Card title={t.destinations} actions={<Button icon="add" label={t.permitDestination} onClick={add} />}>
      <Shown of={useLive<{ destinations: string[] }>(DESTINATIONS, {}, 30)}>
        {({ destinations }) => (
          <Table
            rows={destinations}
            empty={t.noDestinations}
            columns={[
              { kind: "text", cell: (origin) => origin },
              {
                kind: "actions",
                cell: (origin) => (
                  <Button iconOnly icon="delete" label={t.removeNamed(origin)} onClick={() => remove(origin)} />
                ),
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}

function Deliveries({ env }: { env: string }) {
  return (
    <Card title={t.deliveries}>
      <Shown of={useLive<{ deliveries: NotificationDelivery[] }>(api`envs/${env}/notifications/deliveries`)}>
        {({ deliveries }) => (
          <Table
            rows={deliveries}
            portion={20}
            empty={t.nothingThen}
            columns={[
              { title: t.time, kind: "narrow soft", cell: ({ time }) => <Time at={time} /> },
              {
                title: t.status,
                cell: ({ state }) => <Pill tone={DELIVERY_TONES[state]} label={t.deliveryStates[state]} />,
              },
              { title: t.destination, cell: ({ channel, destination }) => channel || destination },
              {
                title: t.details,
                kind: "text",
                cell: ({ summary, error }) => (
                  <>
                    {localize(summary)}
                    <small class="block">{localize(error)}</small>
                  </>
                ),
              },
            ]}
          />
        )}
      </Shown>
    </Card>
  );
}
