import type { FacadeList } from "../../api/generated";
import { api } from "../../api/http";
import { ONCE, useLive } from "../../api/live";
import { t } from "../../i18n/words";

/** Says how to serve the environment to OFREP and flagd providers, if this node does not. Attune's own provider needs no option. */
export function ProviderNotice({ env }: { env: string }) {
  const facades = useLive<FacadeList>(api`facades`, { env }, ONCE).value?.facades;
  if (!facades || facades.includes("openfeature")) return null;
  return (
    <small>
      {t.noFlagProviders(env)} <code>--facade openfeature{env === "prod" ? "" : `=HOST:PORT,env=${env}`}</code>
    </small>
  );
}
