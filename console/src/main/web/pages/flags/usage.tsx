import type { FlagUsageResponse } from "../../api/generated";
import { api, read } from "../../api/http";
import { useReading, type Live } from "../../api/live";
import type { Coordinate } from "../../api/types";
import { Card } from "../../ui/card";
import { Dialog } from "../../ui/dialog";
import { ErrorNotice, Shown } from "../../ui/shown";
import { Notice, Pill } from "../../ui/status";
import { Table } from "../../ui/table";
import { Ago } from "../../ui/time";
import { localize } from "../../i18n/server";
import { t, translate } from "../../i18n/words";
import type { Flag } from "../../flags/model";
import { Serving } from "../../flags/serving";

export function useFlagUsage({ environment, application }: Coordinate): Live<FlagUsageResponse> {
  const path = api`envs/${environment}/apps/${application}/flags/usage`;
  return useReading(path, (signal) => read<FlagUsageResponse>(path, { signal }));
}

/** The applications that use a flag, and when each did last. */
export function FlagUses({ name, usage }: { name: string; usage: FlagUsageResponse | undefined }) {
  const uses = usage?.uses.filter(({ flag }) => flag === name);
  if (uses?.length === 0) return <small>{t.noFlagUse}</small>;
  return (
    <>
      {uses?.map(({ application, lastUsed }) => (
        <small class="block">
          {application} <Ago at={lastUsed} />
        </small>
      ))}
    </>
  );
}

export function FlagFindings({ findings = [] }: { findings: FlagUsageResponse["findings"] | undefined }) {
  return (
    <>
      {findings.map(({ flag, time, takenBack, message }) => (
        <Notice tone={takenBack ? "warning" : "failed"}>
          <strong>{flag}</strong> <Ago at={time} />: {localize(message)}
        </Notice>
      ))}
    </>
  );
}

export function MissingFlags({ usage }: { usage: Live<FlagUsageResponse> }) {
  if (usage.problem) return <ErrorNotice problem={usage.problem} />;
  if (!usage.value?.missing.length) return null;
  return (
    <Card title={t.missingFlags}>
      <Table
        dense
        rows={usage.value.missing}
        columns={[
          { title: t.flag, kind: "text", cell: ({ flag }) => <strong>{flag}</strong> },
          { title: t.application, cell: ({ application }) => application },
          { title: t.flagLastUsed, cell: ({ lastUsed }) => <Ago at={lastUsed} /> },
        ]}
      />
    </Card>
  );
}

/** A released flag, and how the work of each variant went. */
export function FlagResultsDialog({ file, flag }: { file: Coordinate; flag: Flag }) {
  const usage = useFlagUsage(file);
  const isOwn = (each: { flag: string }) => each.flag === flag.name;
  return (
    <Dialog title={t.resultsOf(flag.name)} kind="large">
      <div>
        <Serving flag={flag} />
      </div>
      <Shown of={usage}>
        {({ findings, comparisons }) => (
          <>
            <FlagFindings findings={findings.filter(isOwn)} />
            {!comparisons.some(isOwn) && <p>{t.noFlagResults}</p>}
            {comparisons.filter(isOwn).map(({ application, since, variants }) => (
              <Card
                title={application}
                extra={
                  <small>
                    {t.countingBegan} <Ago at={since} />
                  </small>
                }
              >
                <Table
                  rows={variants}
                  columns={[
                    { title: t.variant, kind: "text", cell: ({ name }) => <strong>{name}</strong> },
                    { title: t.variantUsers, cell: ({ users }) => users },
                    { title: t.variantFailingUsers, cell: ({ failingUsers }) => failingUsers },
                    { title: t.variantWork, cell: ({ work }) => work },
                    {
                      title: t.variantFailures,
                      cell: ({ work, failures }) => `${failures} (${((100 * failures) / (work || 1)).toFixed(1)}%)`,
                    },
                    {
                      title: t.variantLatency,
                      cell: ({ meanMillis }) => meanMillis !== undefined && `${meanMillis.toFixed(1)} ms`,
                    },
                    {
                      title: t.variantVerdict,
                      cell: ({ verdict }) => (
                        <Pill
                          tone={verdict === "worse" ? "failed" : verdict === "no-harm-seen" ? "done" : "idle"}
                          label={translate(t.variantVerdicts, verdict)}
                        />
                      ),
                    },
                  ]}
                />
              </Card>
            ))}
          </>
        )}
      </Shown>
    </Dialog>
  );
}
