import { useState } from "preact/hooks";
import { filePath } from "../../api/files";
import type * as Api from "../../api/generated";
import { ONCE, useLive } from "../../api/live";
import type { Coordinate } from "../../api/types";
import { setQuery } from "../../components/here";
import { Card } from "../../ui/card";
import { Checkbox, Field, Filter, matchesFilter } from "../../ui/fields";
import { Form, type FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { Table } from "../../ui/table";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import { LastUse } from "./tokens";

type Holder = Api.AccessReview["holders"][number];

/** Shows who can read or change the file that the query names. */
export function AccessReview({ query }: { query: URLSearchParams }) {
  const [runs, setRuns] = useState(0);
  const address = query.get("file") ?? "";
  const cluster = query.get("cluster") ?? "default";
  const [environment = "", application = "", ...path] = address.split("/");
  const choose = (values: FormValues) => {
    setQuery({ file: values.text("file"), cluster: values.text("cluster") }, "push");
    setRuns(runs + 1);
  };
  return (
    <>
      <Card padded key={`${address} ${cluster}`}>
        <Form action={t.reviewAccess} onSubmit={choose}>
          <div class="fields">
            <Field
              name="file"
              required
              pattern=".+/.+/.+"
              placeholder="prod/orders/app.yaml"
              label={t.file}
              initial={address}
            />
            <Field name="cluster" label={t.overlay} initial={cluster} />
          </div>
        </Form>
      </Card>
      {path.length > 0 && <Holders key={runs} file={{ environment, application, cluster, file: path.join("/") }} />}
    </>
  );
}

function Holders({ file }: { file: Coordinate }) {
  const [filter, setFilter] = useState("");
  const [secretsOnly, setSecretsOnly] = useState(false);
  const isShown = ({ name, detail, verbs, indirectVerbs }: Holder) =>
    matchesFilter(filter, name, detail) && (!secretsOnly || [...verbs, ...indirectVerbs].includes("read-secret"));
  return (
    <Shown of={useLive<Api.AccessReview>(`${filePath(file)}/access`, { cluster: file.cluster }, ONCE)}>
      {({ holders, limits }) => (
        <>
          <Card
            extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}
            actions={
              <Checkbox checked={secretsOnly} onChange={() => setSecretsOnly(!secretsOnly)}>
                {t.secretReadersOnly}
              </Checkbox>
            }
          >
            <Table
              rows={holders.filter(isShown)}
              empty={t.noHits(filter)}
              columns={[
                {
                  title: t.name,
                  kind: "text",
                  cell: ({ kind, name, detail }) => (
                    <>
                      <strong>{name}</strong>
                      <div>
                        <small>
                          {translate(t.holderKinds, kind)} {detail}
                        </small>
                      </div>
                    </>
                  ),
                },
                { title: t.permissions, cell: (holder) => <Verbs {...holder} /> },
                {
                  title: t.givenBy,
                  kind: "text",
                  cell: ({ sources }) => sources.map((source) => <Source {...source} />),
                },
                { title: t.lastUsed, kind: "narrow soft", cell: (holder) => <LastUse {...holder} /> },
              ]}
            />
          </Card>
          <Card padded title={t.reviewLimits}>
            {limits.map((limit) => (
              <p>{localize(limit)}</p>
            ))}
          </Card>
        </>
      )}
    </Shown>
  );
}

function Verbs({ verbs, indirectVerbs, through }: Holder) {
  const describe = (all: string[]) => all.map((verb) => translate(t.verbs, verb)).join(", ");
  return (
    <>
      {describe(verbs)}
      {through.length > 0 && (
        <details open={through.length === 1}>
          <summary>{t.throughOtherFiles(describe(indirectVerbs))}</summary>
          {through.map((file) => (
            <div>
              <code>{file}</code>
            </div>
          ))}
        </details>
      )}
    </>
  );
}

function Source({ role, group, grant }: Holder["sources"][number]) {
  return (
    <div>
      {role && t.givenByRole(translate(t.tokenRoles, role))}
      {group && <span class="count">{group}</span>} {grant && <code>{grant}</code>}
    </div>
  );
}
