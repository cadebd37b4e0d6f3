import { useState } from "preact/hooks";
import { BASE } from "../../api/base";
import { api, invalidInput, read } from "../../api/http";
import { mutate } from "../../api/live";
import type { Channel } from "../../api/types";
import { nameRules } from "../../components/new-file";
import { FormDialog } from "../../ui/dialog";
import { Checkbox, Field, Select, toggleItem } from "../../ui/fields";
import { FormValues } from "../../ui/form";
import { showToast } from "../../ui/toast";
import { t } from "../../i18n/words";
import { showOnce } from "./tokens";

const SIGNED_TYPES = ["webhook", "dingtalk", "feishu"];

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
    const { channels } = await read<{ channels: Channel[] }>(api`envs/${env}/notifications/channels`);
    if (!channel && channels.some((other) => other.name === name)) throw invalidInput(t.alreadyExists(name));
    const body = {
      type,
      events,
      url: values.text("url") || undefined,
      signingKey: values.text("signingKey") || undefined,
      applications: values.list("applications"),
      consoleUrl: channel ? undefined : location.origin + BASE,
    };
    const { signingKey } = await mutate<{ signingKey: string | null }>(
      "PUT",
      api`envs/${env}/notifications/channels/${name}`,
      { body },
    );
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
