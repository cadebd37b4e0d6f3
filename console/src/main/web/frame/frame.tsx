import { Fragment, type ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { EstateProvider, useEstateReading } from "../api/estate";
import { ProblemProvider, useProblemReading } from "../api/problems";
import { pageAt } from "../pages/pages";
import { useEnvironmentNames } from "../components/environment";
import { useHere, type Here } from "../components/here";
import { useKeys } from "../ui/keys";
import { prefer, preferences } from "../state/preferences";
import { DialogHost, closeDialog, openDialog } from "../ui/dialog";
import { ToastHost } from "../ui/toast";
import { ShortcutHelp } from "./help";
import { Sidebar } from "./sidebar";
import { TopBar } from "./top-bar";
import { SubmissionNotices } from "../components/submissions";

/** The navigation and the top bar around every page. */
export function Frame() {
  return (
    <EstateProvider value={useEstateReading()}>
      <WithProblems>
        <Layout />
        <DialogHost />
      </WithProblems>
      <ToastHost>
        <SubmissionNotices />
      </ToastHost>
    </EstateProvider>
  );
}

/** A component of its own, so that a poll renders only the users of the list again. */
function WithProblems({ children }: { children: ComponentChildren }) {
  return <ProblemProvider value={useProblemReading()}>{children}</ProblemProvider>;
}

function Layout() {
  const here = useHere();
  const env = useSelectedEnvironment(here);
  const [menuOpen, setMenuOpen] = useState(false);
  useLayoutEffect(() => setMenuOpen(false), [here]);
  useLayoutEffect(closeDialog, [here.path.join("/")]);
  useKeys({ "?": () => openDialog(<ShortcutHelp />) });
  return (
    <div class="frame">
      <Sidebar env={env} here={here} open={menuOpen} />
      <TopBar env={env} here={here} menuOpen={menuOpen} toggleMenu={() => setMenuOpen(!menuOpen)} />
      <Fragment key={`${here.path.join("/")}?${here.query.get("cluster")}`}>{pageAt(here, env)}</Fragment>
    </div>
  );
}

/** Returns the environment in the address, else the one that was used last. It is "" while there is none. */
function useSelectedEnvironment({ path }: Here): string {
  const names = useEnvironmentNames();
  const named = path[0] === "envs" ? path[1] : undefined;
  useEffect(() => {
    if (named && named !== preferences.environment) prefer({ environment: named });
  }, [named]);
  return named ?? names.find((name) => name === preferences.environment) ?? names.at(-1) ?? "";
}
