import { fileLabel, filePath, locate } from "../api/files";
import { api, call, read, toProblem, type RequestOptions } from "../api/http";
import { mutate } from "../api/live";
import { currentUser } from "../api/rights";
import type { Change, Coordinate, Rollout } from "../api/types";
import { at } from "../components/here";
import { changesFile } from "../components/rollouts";
import { encodeContent, toContentBody, type Content, type ContentBody } from "../text/content";
import { splitList } from "../ui/form";
import { t } from "../i18n/words";
import type { Draft } from "../components/drafts";
import { DEFAULT_PLAN, isDefault, requireDueTime, toRolloutRequest, type Plan } from "./plan";
import { showToast } from "../ui/toast";
import { localize } from "../i18n/server";

/** An edit of a change request or rollout. Without content, a change request deletes the file. */
interface FileEdit extends Omit<Coordinate, "environment">, ContentBody {
  base: number;
  release?: number;
  delete?: boolean;
  rollback?: boolean;
  restores?: number;
}

export function toFileEdit({ application, cluster, file }: Coordinate, base: number, content?: Content): FileEdit {
  return { application, cluster, file, base, ...(content && toContentBody(content)) };
}

/** Starts a rollout, and returns the address of its page. The request is never sent twice. */
export async function startRollout(env: string, files: FileEdit[], message: string, plan: Plan): Promise<string> {
  const path = api`envs/${env}/rollouts`;
  const list = async () => (await read<{ rollouts: Rollout[] }>(path, { query: { limit: 10 } })).rollouts;
  const newest = (await list())[0]?.number ?? 0;
  try {
    return at.rollout(
      env,
      (
        await mutate<Rollout>("POST", path, {
          startsRollout: true,
          query: { intended: plan.intended },
          body: { ...toRolloutRequest(plan), message, files },
        })
      ).number,
    );
  } catch (failure) {
    if (toProblem(failure).code !== "OUTCOME_UNKNOWN") throw failure;
    const started = (await list().catch(() => [])).find(
      (rollout) =>
        rollout.number > newest &&
        rollout.author === currentUser.value?.name &&
        rollout.message === message &&
        files.every((file) => changesFile(rollout, locate(env, file))),
    );
    if (!started) throw failure;
    return at.rollout(env, started.number);
  }
}

/** Returns the title for a revision of a request. Edited values are no longer those that were promoted. */
export function reviseTitle(message: string): string {
  return message.split("\n", 1)[0]!.replace(/(^Promote| \(promoted) from \S+, plan \w+\)?$/, "");
}

/** Submits a new change request, or revises a withdrawn one. Returns its id. */
export async function submitChange(
  env: string,
  edits: FileEdit[],
  message: string,
  plan = DEFAULT_PLAN,
  revises?: string,
): Promise<string> {
  const changes = api`envs/${env}/changes`;
  const earlier = revises ? await read<Change>(`${changes}/${revises}`) : undefined;
  // A deletion has no draft, so it is carried over.
  const deletions = (earlier?.edits ?? [])
    .filter((edit) => edit.delete && !edits.some((other) => fileLabel(other) === fileLabel(edit)))
    .map((edit) => toFileEdit(locate(env, edit), edit.base));
  const releaseAt = requireDueTime(plan);
  const rollout = isDefault(plan) ? undefined : toRolloutRequest(plan);
  const reviewers = plan.reviewers ? splitList(plan.reviewers) : undefined;
  const body = {
    message: message || (earlier && reviseTitle(earlier.message)),
    reviewers,
    rollout,
    releaseAt,
    intended: plan.intended,
    edits: [...edits, ...deletions],
  };
  const { id } = await (earlier?.state === "DRAFT"
    ? call<Change>("PUT", `${changes}/${earlier.id}`, { body, ifMatch: earlier.digest })
    : call<Change>("POST", changes, { query: { revises }, body }));
  if (earlier && earlier.id !== id)
    await call("POST", `${changes}/${id}/comments`, { body: { text: t.revisesComment(`#${earlier.id}`) } });
  await mutate("POST", `${changes}/${id}/submit`);
  return id;
}

/** Releases or schedules an approved change request, and returns the address of the page that shows the result. */
export async function releaseChange(env: string, id: string, plan: Plan): Promise<string> {
  const path = api`envs/${env}/changes/${id}`;
  const [body, due] = [toRolloutRequest(plan), requireDueTime(plan)];
  if (isDefault(plan)) {
    await (due ? mutate("POST", `${path}/schedule`, { query: { at: due } }) : write("POST", `${path}/release`, {}));
    return at.change(env, id);
  }
  if (!due)
    return at.rollout(env, (await mutate<Rollout>("POST", `${path}/rollout`, { body, startsRollout: true })).number);
  await mutate("POST", `${path}/schedule/rollout`, { query: { at: due }, body });
  return at.change(env, id);
}

/** Sends a write that the instances vote on, and reports its success with the server's warnings. */
export async function write<T>(
  method: string,
  path: string,
  options: RequestOptions,
  success = t.released,
): Promise<T> {
  let warning: string | undefined;
  const response = await mutate<T>(method, path, { ...options, onWarning: (text) => (warning = localize(text)) });
  showToast(success, warning);
  return response;
}

/** What a release needs from the environment's rules. */
export type Route = "release" | "policy" | "approval" | "emergency";

/** Releases drafts together, or requests their approval. Returns the address of the result. */
export async function submitDrafts(
  env: string,
  drafts: Draft[],
  message: string,
  plan: Plan,
  route: Route,
): Promise<string> {
  const edits = drafts.map(({ file, base, content }) => toFileEdit(file, base.release, content));
  const revises = drafts.find((draft) => draft.change)?.change;
  const emergency = route === "emergency";
  const startsNow = emergency || (route !== "approval" && plan.due === undefined);
  if (startsNow && !revises && !emergency && (route === "policy" || !isDefault(plan)))
    return startRollout(env, edits, message, plan);
  // A direct write cannot pass a rollout policy, which the emergency release of a request does.
  if (startsNow && !revises && !emergency && drafts.length === 1) {
    const { file, base, content } = drafts[0]!;
    await write("PUT", filePath(file), {
      query: { cluster: file.cluster, message, intended: plan.intended },
      body: encodeContent(content),
      ifMatch: base.release,
      createOnly: base.release === 0,
    });
    return at.file(file);
  }
  const id = await submitChange(env, edits, message, emergency ? DEFAULT_PLAN : plan, revises);
  if (!startsNow) return at.change(env, id);
  return closeOnFailure(env, id, emergency ? releaseInEmergency(env, id, message) : releaseChange(env, id, plan));
}

/** Releases a change request past approvals and freezes, and returns its address. */
export async function releaseInEmergency(env: string, id: string, message: string): Promise<string> {
  await write("POST", api`envs/${env}/changes/${id}/release`, { query: { emergency: true, message } });
  return at.change(env, id);
}

/** Closes a request that was made only for this release, if the release fails. The server keeps one that is being released. */
export async function closeOnFailure(env: string, id: string, release: Promise<string>): Promise<string> {
  try {
    return await release;
  } catch (failure) {
    await call("POST", api`envs/${env}/changes/${id}/close`).catch(() => undefined);
    throw failure;
  }
}
