import { describeFiles } from "../../api/files";
import { api } from "../../api/http";
import { useLive } from "../../api/live";
import { currentUser } from "../../api/rights";
import type { Change } from "../../api/types";
import { at, setQuery } from "../../components/here";
import { Segments } from "../../ui/button";
import { Card } from "../../ui/card";
import { Page } from "../../ui/page";
import { Shown } from "../../ui/shown";
import { Pill, type Status, type Tone } from "../../ui/status";
import { Pager, Table } from "../../ui/table";
import { Ago } from "../../ui/time";
import { t } from "../../i18n/words";

const STATES = { open: "DRAFT,REVIEW,APPROVED,RELEASING", mine: "REVIEW", closed: "RELEASED,REJECTED" };
const TONES: Record<Change["state"], Tone> = {
  DRAFT: "idle",
  REVIEW: "warning",
  APPROVED: "active",
  RELEASING: "active",
  RELEASED: "done",
  REJECTED: "failed",
};

/** Returns whether the last release of an approved request was rolled back. */
export function wasRolledBack({ failure }: Pick<Change, "failure">): boolean {
  return failure === "rolled-back";
}

export function changeStatus({ state, due, failure, outdated, undoneBy, closed }: Change): Status {
  if (closed) return { tone: "idle", label: t.requestClosed };
  if (undoneBy) return { tone: "reverted", label: t.undone };
  if (wasRolledBack({ failure })) return { tone: "reverted", label: t.stoppedOrUndone };
  if (outdated) return { tone: "warning", label: t.outdated };
  if (failure === "refused") return { tone: "failed", label: t.writeOutcomes.refused };
  if (failure) return { tone: "failed", label: t.notReleased };
  return { tone: TONES[state], label: due ? t.scheduled : t.changeStates[state] };
}

/** Returns the first line of the message. A pipeline adds its commit and its warnings below. */
export function changeTitle({ message }: Change): string {
  return message.split("\n", 1)[0]!;
}

export function ChangesPage({ env, query }: { env: string; query: URLSearchParams }) {
  const state = (["mine", "closed"] as const).find((name) => name === query.get("state")) ?? "open";
  const before = query.get("before") ?? undefined;
  const page = useLive<{ changes: Change[]; before: string | null }>(api`envs/${env}/changes`, {
    state: STATES[state],
    reviewer: state === "mine" ? currentUser.value?.name : undefined,
    before,
    limit: 50,
  });
  return (
    <Page title={t.changes}>
      <Card
        extra={
          <Segments
            label={t.status}
            options={t.changeFilters}
            value={state}
            onChange={(next) => setQuery({ state: next, before: undefined })}
          />
        }
      >
        <Shown of={page}>
          {({ changes, before: older }) => (
            <>
              <Table
                dense
                rows={changes}
                empty={t.noChanges}
                columns={[
                  {
                    title: t.change,
                    kind: "text",
                    cell: (change) => <a href={at.change(env, change.id)}>{changeTitle(change) || change.id}</a>,
                  },
                  { title: t.status, cell: (change) => <Pill {...changeStatus(change)} /> },
                  {
                    title: t.files,
                    kind: "text",
                    cell: ({ edits }) => describeFiles(edits),
                  },
                  {
                    title: t.author,
                    kind: "soft",
                    cell: ({ author, created }) => (
                      <>
                        {author}, <Ago at={created} />
                      </>
                    ),
                  },
                ]}
              />
              <Pager current={before} next={older} onChange={(next) => setQuery({ before: next }, "push")} />
            </>
          )}
        </Shown>
      </Card>
    </Page>
  );
}
