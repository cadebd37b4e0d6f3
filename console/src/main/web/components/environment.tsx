import { useEnvironments } from "../api/estate";
import { api } from "../api/http";
import { useLive } from "../api/live";
import type { EnvironmentSettings } from "../api/types";
import { Button } from "../ui/button";
import { Notice } from "../ui/status";
import { fully, useNow } from "../ui/time";
import { t } from "../i18n/words";
import { at } from "./here";

const COOL_TONES = ["active", "done", "tuned"];

/** Returns the color of an environment. Production is warm, and every other name always gets the same cool color. */
export function environmentTone(name: string): string {
  if (/^(prod|prd|live|pro$)|[-_.](?<!(pre|non).)(prod|production|prd)$/i.test(name)) return "production";
  const sum = [...name].reduce((total, letter) => total + letter.charCodeAt(0), 0);
  return COOL_TONES[sum % COOL_TONES.length]!;
}

export function EnvironmentName({ name }: { name: string }) {
  return (
    <span class="environment" data-tone={environmentTone(name)}>
      {name}
    </span>
  );
}

/** Returns the names of the environments in the usual order of promotion, with production last. */
export function useEnvironmentNames(): string[] {
  const rank = (name: string) => (environmentTone(name) === "production" ? 2 : /^(stag|pre|uat)/i.test(name) ? 1 : 0);
  return useEnvironments()
    .map(({ name }) => name)
    .sort((a, b) => rank(a) - rank(b));
}

/** Returns why the environment takes no release now, during a freeze window. */
export function useFreezeRefusal(env: string): string | undefined {
  const now = useNow(30_000);
  const settings = useLive<EnvironmentSettings>(api`envs/${env}/settings`, {}, 60).value;
  const freeze = settings?.freezes.find(({ from, to }) => Date.parse(from) <= now && now < Date.parse(to));
  return freeze && t.frozen(freeze.reason, fully(new Date(freeze.to)));
}

/** A banner for the environment's current freeze window, if there is one. */
export function FreezeNotice({ env }: { env: string }) {
  const frozen = useFreezeRefusal(env);
  if (!frozen) return null;
  return (
    <Notice tone="warning" action={<Button label={t.freezes} href={at.section(env, "settings")} />}>
      {frozen}
    </Notice>
  );
}
