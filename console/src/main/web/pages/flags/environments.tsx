import { useState } from "preact/hooks";
import { useEnvironments } from "../../api/estate";
import { readCurrentRelease, readVersion } from "../../api/files";
import { toProblem } from "../../api/http";
import { useReading } from "../../api/live";
import { useEnvironmentNames } from "../../components/environment";
import { at } from "../../components/here";
import { Card } from "../../ui/card";
import { Filter, matchesFilter } from "../../ui/fields";
import { Shown } from "../../ui/shown";
import { Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { t } from "../../i18n/words";
import { FLAG_FILE, type Flag } from "../../flags/model";
import { Serving } from "../../flags/serving";
import { readFlags } from "../../flags/server";

/** The released flags of one environment, or why they are unknown. */
interface EnvironmentFlags {
  env: string;
  flags?: Flag[];
  obstacle: string;
}

async function readReleased(env: string, application: string, signal: AbortSignal): Promise<EnvironmentFlags> {
  const file = { environment: env, application, cluster: "default", file: FLAG_FILE };
  try {
    const content = await readVersion(file, await readCurrentRelease(file, signal), signal);
    return { env, flags: (await readFlags(file, content, signal)).flags, obstacle: t.notFlagFile };
  } catch (failure) {
    if (toProblem(failure).code !== "PERMISSION_DENIED") throw failure;
    return { env, obstacle: t.problems.PERMISSION_DENIED };
  }
}

/** What each environment serves for the flags of an application. */
export function FlagsByEnvironment({ application }: { application: string }) {
  const [filter, setFilter] = useState("");
  const environments = useEnvironments();
  const names = useEnvironmentNames().filter((env) =>
    environments.some(({ name, applications }) => name === env && applications.includes(application)),
  );
  const live = useReading(environments.length > 0 ? [application, ...names].join(" ") : undefined, (signal) =>
    Promise.all(names.map((env) => readReleased(env, application, signal))),
  );
  return (
    <Card extra={<Filter label={t.filter} value={filter} onChange={setFilter} />}>
      <Shown of={live}>
        {(all) => {
          const descriptions = new Map<string, string>();
          for (const { name, description } of all.flatMap(({ flags = [] }) => flags))
            descriptions.set(name, description || (descriptions.get(name) ?? ""));
          return (
            <Table
              rows={[...descriptions].filter((row) => matchesFilter(filter, ...row))}
              empty={t.noFlags}
              columns={[
                {
                  title: t.flag,
                  kind: "text",
                  cell: ([name, description]) => (
                    <>
                      <strong>{name}</strong>
                      <small class="block">{description}</small>
                    </>
                  ),
                },
                ...all.map((column) => ({
                  title: column.env,
                  cell: ([name]: [string, string]) => <FlagState application={application} name={name} {...column} />,
                })),
              ]}
            />
          );
        }}
      </Shown>
    </Card>
  );
}

function FlagState({
  env,
  flags,
  obstacle,
  application,
  name,
}: EnvironmentFlags & { application: string; name: string }) {
  const flag = flags?.find((each) => each.name === name);
  if (!flag) return <small>{flags ? t.notSet : obstacle}</small>;
  return (
    <div class="flag-state">
      <a class="quiet" href={at.section(env, "flags", { app: application, q: name })}>
        <Pill tone={flag.state === "on" ? "done" : "idle"} label={flag.state === "on" ? t.flagOn : t.flagOff} />
      </a>
      <div class="grow">
        <Serving flag={flag} />
      </div>
    </div>
  );
}
