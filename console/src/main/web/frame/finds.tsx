import type { ComponentChildren } from "preact";
import type { Environment, Estate } from "../api/estate";
import type { SearchableFile } from "../api/names";
import type { Coordinate, Hit } from "../api/types";
import { at } from "../components/here";
import { rolloutStatus } from "../components/rollouts";
import { t } from "../i18n/words";
import { listNavigation } from "./navigation";

const NAMES_MAX = 20;

/** Something that the palette leads to. */
export interface Find {
  to: string;
  shown: ComponentChildren;
}

/** What is known without asking: pages, rollouts and files by their names. Every word has to be there. */
export function findsHere(q: string, estate: Estate | undefined, files: SearchableFile[]): Find[] {
  const words = q
    .toLowerCase()
    .split(/[\s/]+/)
    .filter(Boolean);
  if (words.length === 0) return [];
  const fits = (text: string) => {
    const lower = text.toLowerCase();
    return words.every((word) => lower.includes(word));
  };
  const found: Find[] = pages(estate?.environments ?? [])
    .filter(([name]) => fits(name))
    .map(([name, to]) => ({ to, shown: <span class="place">{name}</span> }));
  for (const each of [...(estate?.rollouts ?? []), ...(estate?.latest ?? [])]) {
    const name = `${each.environment} · ${t.rollout(each.number)}`;
    if (fits(`${name} ${each.message}`))
      found.push({ to: at.rollout(each.environment, each.number), shown: named(name, rolloutStatus(each).label) });
  }
  for (const each of files) {
    if (found.length >= NAMES_MAX) break;
    if (words.every((word) => each.searchText.includes(word))) found.push(ofFile(each));
  }
  return found;
}

function pages(environments: Environment[]): [string, string][] {
  return ["", ...environments.map(({ name }) => name)].flatMap((env) =>
    listNavigation(env, undefined)
      .flatMap((group) => group.links)
      .filter((link) => (env ? !link.global : link.global))
      .map(({ name, to }): [string, string] => [env ? `${env}: ${name}` : name, to]),
  );
}

function named(name: string, what: string): ComponentChildren {
  return (
    <>
      <span class="place">{name}</span>
      <span class="what">{what}</span>
    </>
  );
}

/** Keeps the match visible in a line that does not fit: the text before and after it is cut instead. */
export function Match({ text, query }: { text: string; query: string }) {
  const start = query ? text.toLowerCase().indexOf(query.toLowerCase()) : -1;
  if (start < 0) return <>{text}</>;
  const end = start + query.length;
  return (
    <>
      <span>{text.slice(0, start)}</span>
      <mark>{text.slice(start, end)}</mark>
      {text.slice(end)}
    </>
  );
}

/** A file, or a key of it with its value. */
export function ofFile(hit: Coordinate & Partial<Hit>, query = ""): Find {
  const overlay = hit.cluster === "default" ? "" : `${hit.cluster}/`;
  return {
    to: at.hit(hit),
    shown: (
      <>
        <span class="place">
          <strong>{hit.environment}</strong> / {hit.application} / {overlay}
          {hit.file}
        </span>
        {hit.value !== undefined && (
          <code class="what">
            <Match text={`${String(hit.key ?? hit.line)}: ${hit.value}`} query={query} />
          </code>
        )}
      </>
    ),
  };
}
