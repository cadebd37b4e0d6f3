import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { FailedReadNotice, LoadingLabel, ReadWarnings } from "./read-status";

interface PageProps {
  title: string;
  crumbs?: { name: string; to?: string }[];
  status?: ComponentChildren;
  actions?: ComponentChildren;
  children: ComponentChildren;
}

export function Page({ title, crumbs = [], status, actions, children }: PageProps) {
  const windowTitle = [title, ...crumbs.map((crumb) => crumb.name).reverse(), "Attune"].join(" · ");
  useEffect(() => {
    document.title = windowTitle;
  }, [windowTitle]);
  return (
    <main class="page" id="main" tabIndex={-1}>
      <header class="title row">
        <div>
          <div class="crumbs soft">
            {crumbs.map(({ name, to }) =>
              to ? (
                <a class="quiet" href={to}>
                  {name}
                </a>
              ) : (
                <span>{name}</span>
              ),
            )}
          </div>
          <div class="row">
            <h1>{title}</h1>
            <div class="row" aria-live="polite">
              {status}
            </div>
          </div>
        </div>
        <div class="row">{actions}</div>
        <LoadingLabel />
      </header>
      <FailedReadNotice />
      <ReadWarnings />
      {children}
    </main>
  );
}
