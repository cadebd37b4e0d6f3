import { useState } from "preact/hooks";
import { BASE } from "../../api/base";
import { api } from "../../api/http";
import { mutate } from "../../api/live";
import type { Channel } from "../../api/types";
import { create, readElement, update } from "../../api/updates";
import { nameRules } from "../../components/new-file";
import { applyEdit } from "../../ui/conflicts";
import { FormDialog } from "../../ui/dialog";
import { Checkbox, Field, Select, toggleItem } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { showToast } from "../../ui/toast";
import { t, translate } from "../../i18n/words";
import { showOnce } from "./tokens";

const SIGNED_TYPES = ["webhook", "dingtalk", "feishu"];

type Saved = { signingKey: string | null };

/** Where a channel sends to. Its URL and key cannot be read, so only the channel's tag says whether they are the same. */
interface Destination {
  type: string;
  url?: string;
  signingKey?: string;
  origin?: string;
  tag?: string | null;
}

function toFields({ type, destination: origin, etag: tag, events, applications }: Channel) {
  return { destination: { type, origin, tag } as Destination, events, applications };
}

const SHOW = {
  destination: ({ type, url, origin }: Destination) => `${translate(t.channelTypes, type)} ${url ?? origin ?? ""}`,
  events: (events: string[]) => events.map((event) => translate(t.eventTypes, event)).join(", "),
};

/** Creates or edits a notification channel. The server never returns its URL or key, so an empty field keeps them. */
export function ChannelDialog({ env, channel }: { env: string; channel?: Channel }) {
  const [type, setType] = useState(channel?.type ?? "webhook");
  const names = t.eventTypes;
  const [
    events = type === "spring-cloud-bus"
      ? ["release", "canary"]
      : Object.keys(names).filter((name) => name !== "problem"),
    setEvents,
  ] = useState(channel?.events);
  const keepsSecrets = channel?.type === type;
  const help = keepsSecrets ? t.keepIfEmpty : undefined;
  const save = async (values: FormValues) => {
    const name = values.text("name");
    const list = api`envs/${env}/notifications/channels`;
    const path = `${list}/${encodeURIComponent(name)}`;
    const typed = { type, url: values.text("url") || undefined, signingKey: values.text("signingKey") || undefined };
    const filter = { events, applications: values.list("applications") };
    const edited = { ...filter, ...((typed.url ?? typed.signingKey) && { destination: typed }) };
    const { signingKey } = await (channel
      ? update(
          readElement(list, ({ channels }: { channels: Channel[] }) => channels.find((each) => each.name === name)),
          (current, ifMatch) => {
            const { destination, ...rest } = applyEdit(toFields(current), {
              shown: toFields(channel),
              edited,
              values,
              show: SHOW,
            });
            const body = { ...rest, ...(destination === typed ? typed : { type: current.type }) };
            return mutate<Saved>("PUT", path, { body, ifMatch });
          },
        )
      : create<Saved>(path, name, { ...typed, ...filter, consoleUrl: location.origin + BASE }));
    if (signingKey) showOnce(t.signingKey, signingKey);
    else showToast(t.saved);
  };
  return (
    <FormDialog
      title={channel?.name ?? t.newChannel}
      action={t.save}
      blocked={events.length === 0 && t.needsEvent}
      onSubmit={save}
    >
      <div class="fields">
        <Field name="name" {...nameRules()} label={t.name} initial={channel?.name} readOnly={channel !== undefined} />
        <Select<string> label={t.type} value={type} onChange={setType} options={t.channelTypes} />
      </div>
      <Field name="url" type="url" required={!keepsSecrets} label="URL" help={help} />
      {SIGNED_TYPES.includes(type) && (
        <Field
          name="signingKey"
          type="password"
          autocomplete="new-password"
          label={t.signingKey}
          help={help ?? t.optional}
        />
      )}
      <fieldset class="row">
        <legend>{t.events}</legend>
        {Object.entries(names).map(([event, label]) => (
          <Checkbox checked={events.includes(event)} onChange={() => setEvents(toggleItem(events, event))}>
            {label}
          </Checkbox>
        ))}
      </fieldset>
      <Field name="applications" label={t.applications} help={t.listOrAll} initial={channel?.applications.join(", ")} />
    </FormDialog>
  );
}
