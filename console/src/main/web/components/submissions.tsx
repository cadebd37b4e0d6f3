import { useEffect } from "preact/hooks";
import { describeFiles } from "../api/files";
import { followRollout, toProblem } from "../api/http";
import { submissions, type Submission } from "../api/submissions";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import { useStore } from "../state/store";
import { Button } from "../ui/button";
import { listSteps, namePhase } from "../ui/stages";
import { Notice, type Tone } from "../ui/status";
import { useNow } from "../ui/time";
import { at, useHere } from "./here";

const FOLLOWED = "attune.followed";

/** Shows, on every page, the user's writes that wait or are being tested, and then their outcomes. */
export function SubmissionNotices() {
  useEffect(followAcrossReloads, []);
  useHere();
  // The page of a rollout shows its steps and its outcome.
  const isShown = ({ state: { inDialog, rollout } }: Submission) =>
    inDialog || (rollout && location.pathname === at.rollout(rollout.environment, rollout.number));
  return <>{useStore(submissions).map((each) => !isShown(each) && <SubmissionNotice key={each} of={each} />)}</>;
}

function followAcrossReloads(): () => void {
  (sessionStorage.getItem(FOLLOWED)?.match(/\S+/g) ?? []).forEach(followRollout);
  sessionStorage.removeItem(FOLLOWED);
  const stop = new AbortController();
  const listProgress = () => submissions.value.flatMap(({ state }) => state.progress ?? []);
  const remember = () => {
    // Leaving the page can abort a write's request first, which ends its progress.
    const addresses = submissions.value.flatMap(({ state: { rollout } }) =>
      rollout && !rollout.ended ? `${rollout.environment}/${rollout.number}` : [],
    );
    sessionStorage.setItem(FOLLOWED, addresses.join(" "));
  };
  addEventListener("pagehide", remember, stop);
  // Only this page repeats a waiting write.
  addEventListener("beforeunload", (event) => listProgress().includes("turn") && event.preventDefault(), stop);
  return () => {
    stop.abort();
    submissions.set([]);
  };
}

function SubmissionNotice({ of }: { of: Submission }) {
  const { outcome, rollout, cancelled, cancelFailure } = of.state;
  const [tone, text] = describe(of, useNow(1_000));
  const actions = (
    <>
      {rollout && <Button label={t.open} href={at.rollout(rollout.environment, rollout.number)} />}
      {outcome ? (
        <Button label={t.close} onClick={() => of.update({ outcome: undefined })} />
      ) : (
        <Button label={t.cancel} disabled={cancelled} onClick={() => of.cancel()} />
      )}
    </>
  );
  return (
    <Notice tone={tone} action={actions}>
      <strong>
        {[t.yourWrite, rollout?.environment, rollout && describeFiles(rollout.files)].filter(Boolean).join(" · ")}
      </strong>
      <span class="block">{text}</span>
      {!outcome && cancelFailure !== undefined && (
        <span class="block">
          {t.notCancelled} {describeFailure(cancelFailure)}
        </span>
      )}
    </Notice>
  );
}

function describe({ state: { outcome, rollout, cancelled, unreachable } }: Submission, now: number): [Tone, string] {
  if (outcome === "released") return ["done", t.released];
  if (outcome === "too-late" || (!outcome && cancelled && rollout?.phase === "DO_COMMIT"))
    return ["warning", t.tooLateToCancel];
  if (outcome)
    return [toProblem(outcome.failure).code === "CANCELLED" ? "idle" : "failed", describeFailure(outcome.failure)];
  if (cancelled) return ["active", t.cancelling];
  if (unreachable) return ["warning", t.writeUnreachable];
  if (!rollout) return ["active", t.waitingForCanary];
  const step = listSteps(rollout, now).find(({ current }) => current);
  return ["active", step ? `${step.name}: ${step.detail}` : namePhase(rollout)];
}

function describeFailure(failure: unknown): string {
  const { code, message } = toProblem(failure);
  const meaning = translate(t.problems, code, "");
  return code === "NOT_FOLLOWED" ? `${meaning} ${localize(message)}` : localize(message) || meaning;
}
