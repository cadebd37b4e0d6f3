import { useEnvironments, useEstate } from "../api/estate";
import { EnvironmentName, environmentTone, useEnvironmentNames } from "../components/environment";
import { at, go, type Here } from "../components/here";
import { prefer } from "../state/preferences";
import { Icon } from "../ui/icon";
import { Menu } from "../ui/menu";
import { Count } from "../ui/status";
import { t } from "../i18n/words";
import { Brand } from "./brand";
import { KillSwitch } from "./kill-switch";
import { findSection, listNavigation } from "./navigation";

export function Sidebar({ env, here, open }: { env: string; here: Here; open: boolean }) {
  const section = findSection(here, env);
  const groups = listNavigation(env, useEstate().value)
    .map((group) => ({ ...group, links: group.links.filter((link) => env || link.global) }))
    .filter((group) => group.links.length > 0);
  return (
    <nav class={open ? "sidebar open" : "sidebar"} aria-label={t.navigation}>
      <a class="skip" href="#main">
        {t.skip}
      </a>
      <Brand />
      {env && <EnvironmentSwitch env={env} here={here} />}
      {groups.map((group) => (
        <div key={group.name}>
          {group.name && <p class="group">{group.name}</p>}
          <ul>
            {group.links.map(({ icon, name, to, pending }) => (
              <li key={icon}>
                <a href={to} aria-current={to === section ? "page" : undefined}>
                  <Icon name={icon} />
                  {name}
                  <Count of={pending?.filter((item) => item.environment === env).length} />
                </a>
              </li>
            ))}
          </ul>
        </div>
      ))}
      <KillSwitch env={env} />
    </nav>
  );
}

/** Opens the same file, application or section in another environment. */
function EnvironmentSwitch({ env, here }: { env: string; here: Here }) {
  const environments = useEnvironments();
  const select = (environment: string) => {
    const [root, , section, application = "", subsection, file] = here.path;
    if (root !== "envs") return prefer({ environment });
    const exists = environments.some(
      ({ name, applications }) => name === environment && applications.includes(application),
    );
    if (section !== "apps" || !exists || subsection === "policies") return go(findSection(here, environment));
    const cluster = here.query.get("cluster") ?? "default";
    go(file ? at.file({ environment, application, cluster, file }) : at.application(environment, application));
  };
  return (
    <div data-tone={environmentTone(env)}>
      <Menu label={<EnvironmentName name={env} />}>
        {useEnvironmentNames().map((name) => (
          <button type="button" class="button" key={name} onClick={() => select(name)}>
            <EnvironmentName name={name} />
          </button>
        ))}
      </Menu>
    </div>
  );
}
