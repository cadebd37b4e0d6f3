import type { FacadeList } from "../../api/generated";
import { api } from "../../api/http";
import { ONCE, useLive } from "../../api/live";
import { Notice } from "../../ui/status";
import { t } from "../../i18n/words";

/** Says how to open the OpenFeature API if this node does not serve it for the environment. */
export function ProviderNotice({ env }: { env: string }) {
  const facades = useLive<FacadeList>(api`facades`, { env }, ONCE).value?.facades;
  if (!facades || facades.includes("openfeature")) return null;
  return (
    <Notice tone="warning">
      {t.noFlagProviders(env)} <code>--facade openfeature{env === "prod" ? "" : `=HOST:PORT,env=${env}`}</code>
    </Notice>
  );
}
