import { useEstate } from "../api/estate";
import { api } from "../api/http";
import { useLive } from "../api/live";
import { countProblems, useProblems } from "../api/problems";
import type { Cluster } from "../api/types";
import { currentUser } from "../api/rights";
import { environmentTone } from "../components/environment";
import { at, type Here } from "../components/here";
import { useKeys } from "../ui/keys";
import { prefer, preferences } from "../state/preferences";
import { closeDialog, openDialog } from "../ui/dialog";
import { Icon } from "../ui/icon";
import { Pill } from "../ui/status";
import { offset } from "../ui/time";
import { t } from "../i18n/words";
import { AccountDialog } from "./account";
import { ManualLink } from "./manual";
import { Palette } from "./palette";

interface Props {
  env: string;
  here: Here;
  menuOpen: boolean;
  toggleMenu: () => void;
}

export function TopBar({ env, here, menuOpen, toggleMenu }: Props) {
  const search = () => openDialog(<Palette close={closeDialog} />);
  useKeys({ "Mod+k": search });
  const utc = preferences.zone === "utc";
  return (
    <header class="topbar" data-tone={environmentTone(env)}>
      <button
        type="button"
        class="button plain narrow-only"
        title={t.navigation}
        aria-expanded={menuOpen}
        onClick={toggleMenu}
      >
        <Icon name={menuOpen ? "close" : "menu"} />
        {env}
      </button>
      <button type="button" class="button search" title={t.find} onClick={search}>
        <Icon name="search" />
        <span class="wide-only">{t.find}</span>
        <kbd class="wide-only">Ctrl K</kbd>
      </button>
      <RunningRollouts />
      <ServerHealth />
      <ManualLink here={here} />
      <button
        type="button"
        class="button plain wide-only"
        title={t.switchZone}
        onClick={() => prefer({ zone: utc ? "local" : "utc" })}
      >
        {utc ? "UTC" : `UTC${offset()}`}
      </button>
      <button type="button" class="button plain" onClick={() => openDialog(<AccountDialog />)}>
        <span class="user">{currentUser.value?.name}</span>
        <Icon name="expand" />
      </button>
    </header>
  );
}

function RunningRollouts() {
  const running = useEstate().value?.rollouts ?? [];
  const [first] = running;
  if (!first) return null;
  const paused = running.every((rollout) => rollout.paused);
  return (
    <a class="wide-only" href={running.length === 1 ? at.rollout(first.environment, first.number) : at.home}>
      <Pill tone={paused ? "warning" : "active"} label={t.running(running.length, paused)} />
    </a>
  );
}

function ServerHealth() {
  const { value, problem } = useProblems();
  const cluster = useLive<Cluster>(value?.includesNodes ? api`cluster` : undefined).value;
  const summary = useEstate().value?.cluster;
  if (problem) return <Pill tone="warning" label={t.healthUnknown} />;
  if (!value) return null;
  const count = countProblems(value);
  if (count > 0)
    return (
      <a href={at.home}>
        <Pill tone="warning" label={cluster && !cluster.leader ? t.noLeader : t.problemCount(count)} />
      </a>
    );
  // A scoped token may not read the members, and gets only a summary.
  if (!value.includesNodes)
    return (
      <Pill
        tone={summary === "healthy" ? "done" : "warning"}
        label={summary ? t.clusterIs[summary] : t.healthUnknown}
      />
    );
  return cluster ? (
    <a href={at.cluster}>
      <Pill tone="done" label={t.serversHealthy(cluster.members.length)} />
    </a>
  ) : null;
}
