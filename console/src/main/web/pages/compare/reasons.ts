import type { ComparedKey } from "../../api/generated";
import { t, translate } from "../../i18n/words";

/** Says why a promotion leaves a key alone unless it is selected. Returns nothing if it copies the key. */
export function explainStay({ environmentSpecific, status, secret, kept }: ComparedKey): string | undefined {
  if (environmentSpecific) return t.environmentSpecific;
  if (status === "not-compared") return t.secretNotCompared;
  if (secret && status !== "source-only") return t.ownSecret;
  return kept && translate(t.keptReasons, kept);
}
