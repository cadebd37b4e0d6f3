import type { ComponentChildren } from "preact";
import { Problem } from "../api/http";
import type { Live } from "../api/live";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import { Icon } from "./icon";
import { Notice } from "./status";
import { clock } from "./time";

/** Shows a failure: its translated error code, followed by the server's detail. A refusal states only its reason. */
export function ErrorNotice({ problem, children }: { problem: Problem; children?: ComponentChildren }) {
  const meaning = translate(t.problems, problem.code, "");
  return (
    <div class="notice trouble" data-tone="failed" role="alert">
      <Icon name="warning" />
      <p class="grow">
        {meaning && !(problem.code === "FAILED_PRECONDITION" && problem.message) && <strong>{meaning} </strong>}
        {localize(problem.message)} {!meaning && localize(problem.next)}
        {children}
      </p>
    </div>
  );
}

function isTruncated(response: unknown): boolean {
  return response instanceof Object && "truncated" in response && response.truncated === true;
}

interface Props<T> {
  of: Live<T>;
  children: (value: T) => ComponentChildren;
}

/** Renders a loaded value. If a later read fails, the old content stays, with its age. */
export function Shown<T>({ of, children }: Props<T>) {
  if (of.value === undefined)
    return of.problem ? <ErrorNotice problem={of.problem} /> : <p class="waiting">{t.loading}</p>;
  return (
    <>
      {of.problem && of.at && <ErrorNotice problem={of.problem}> {t.notUpdating(clock(of.at))}</ErrorNotice>}
      {isTruncated(of.value) && <Notice tone="warning">{t.incompleteList}</Notice>}
      {children(of.value)}
    </>
  );
}
