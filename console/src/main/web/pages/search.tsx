import { fileLabel } from "../api/files";
import { api, read } from "../api/http";
import { ONCE, useReading } from "../api/live";
import type { Hit } from "../api/types";
import { EnvironmentName } from "../components/environment";
import { at, setQuery } from "../components/here";
import { Card } from "../ui/card";
import { Field } from "../ui/fields";
import { Page } from "../ui/page";
import { Shown } from "../ui/shown";
import { Pager, Table } from "../ui/table";
import { t } from "../i18n/words";

/** The characters that are shown on each side of a match. */
const CONTEXT = 80;

export function SearchPage({ query }: { query: URLSearchParams }) {
  const q = query.get("q")?.trim() ?? "";
  const after = query.get("after") ?? undefined;
  const found = useReading(q ? `${after} ${q}` : undefined, (signal) => readHits(q, after, signal), ONCE);
  return (
    <Page title={t.search}>
      <Field
        key={q}
        type="search"
        label={t.find}
        initial={q}
        onChange={(event) => setQuery({ q: event.currentTarget.value, after: undefined }, "push")}
      />
      {q && (
        <Card>
          <Shown of={found}>
            {({ hits }) => (
              <div class="hits">
                <Table
                  dense
                  rows={hits}
                  portion={200}
                  empty={t.noHits(q)}
                  columns={[
                    { title: t.file, kind: "text", cell: (hit) => <a href={at.hit(hit)}>{fileLabel(hit)}</a> },
                    { title: t.environment, cell: ({ environment }) => <EnvironmentName name={environment} /> },
                    {
                      title: t.key,
                      cell: ({ key, line }) => (key ? <Match text={key} q={q} /> : line && t.lineNumber(line)),
                    },
                    { title: t.value, cell: ({ value }) => <Match text={value ?? ""} q={q} /> },
                  ]}
                />
              </div>
            )}
          </Shown>
          <Pager current={after} next={found.value?.after} onChange={(next) => setQuery({ after: next }, "push")} />
        </Card>
      )}
    </Page>
  );
}

interface Hits {
  hits: Hit[];
  truncated: boolean;
  after?: string;
}

/** Reads the next page that has hits. A list that continues on another page is not incomplete. */
async function readHits(q: string, after: string | undefined, signal: AbortSignal): Promise<Hits> {
  const page = await read<Hits>(api`search`, { query: { q, after }, signal });
  if (!page.after) return page;
  return page.hits.length > 0 ? { ...page, truncated: false } : readHits(q, page.after, signal);
}

/** Shows the first match, and shortens a long text around it. */
function Match({ text, q }: { text: string; q: string }) {
  const start = text.toLowerCase().indexOf(q.toLowerCase());
  const shorten = (rest: string) => (rest.length > CONTEXT ? `${rest.slice(0, CONTEXT)}…` : rest);
  if (start < 0) return <code>{shorten(text)}</code>;
  return (
    <code>
      {start > CONTEXT ? `…${text.slice(start - CONTEXT, start)}` : text.slice(0, start)}
      <mark>{text.slice(start, start + q.length)}</mark>
      {shorten(text.slice(start + q.length))}
    </code>
  );
}
