import { BASE } from "../api/base";
import type { ManualInfo } from "../api/generated";
import { api } from "../api/http";
import { ONCE, useLive } from "../api/live";
import type { Here } from "../components/here";
import { Icon } from "../ui/icon";
import { t } from "../i18n/words";

/** The manual's page for each part of a console address. `ManualNamesTest` checks that the pages exist. */
const PAGES = new Map([
  ["start", "start/getting-started.md"],
  ["cluster", "operate/operations.md"],
  ["admin", "operate/access.md"],
  ["audit", "operate/security.md"],
  ["apps", "use/files.md"],
  ["flags", "use/feature-flags.md"],
  ["compare", "use/promotion.md"],
  ["changes", "use/approvals.md"],
  ["settings", "use/approvals.md"],
  ["rollouts", "use/rollouts.md"],
  ["policies", "use/tuning.md"],
  ["instances", "use/troubleshooting.md"],
  ["notifications", "use/notifications.md"],
]);
const HOME = "use/console.md";

/** Returns the address of the page that explains a screen: on the site of `--manual-url`, or else on this node. */
export function findManualUrl({ path }: Here, site?: string | null): string {
  const [root = "", , section = "apps", , subsection] = path;
  const parts = root === "envs" ? [subsection, section] : [root];
  const page = (parts.map((part) => PAGES.get(part ?? "")).find(Boolean) ?? HOME).replace(/\.md$/, "");
  return site ? `${site}${page}/` : `${BASE}/manual/${page}.html`;
}

/** Links to the manual's page for the open screen. */
export function ManualLink({ here }: { here: Here }) {
  const site = useLive<ManualInfo>(api`manual`, {}, ONCE).value?.url;
  return (
    <a class="button plain" href={findManualUrl(here, site)} target="_blank" rel="noreferrer" title={t.manualHelp}>
      <Icon name="manual" />
      <span class="wide-only">{t.manual}</span>
    </a>
  );
}
