import { readAgain } from "../api/live";
import { useReadStatus } from "../api/read-status";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";
import { Button } from "./button";
import { Notice } from "./status";
import { readWarnings } from "../api/http";
import { useStore } from "../state/store";
import { Warnings } from "./warnings";

/** Says that a part of the screen has not arrived yet. It moves nothing, and appears only if the wait is noticeable. */
export function LoadingLabel() {
  return useReadStatus().loading ? (
    <small class="loading" aria-busy="true">
      {t.loading}
    </small>
  ) : null;
}

/** Warns while any read fails. The styles then turn the green states around it gray, because they may be outdated. */
export function FailedReadNotice() {
  const { failure } = useReadStatus();
  if (!failure) return null;
  return (
    <div class="failed-read trouble" role="alert">
      <Notice tone="warning" action={<Button label={t.loadAgain} onClick={readAgain} />}>
        <strong>{t.partlyLoaded}</strong> {translate(t.problems, failure.code, "")} {localize(failure.message)}
      </Notice>
    </div>
  );
}

/** Shows what the server has said about the limits of the responses on the screen. */
export function ReadWarnings() {
  return <Warnings of={[...new Set(useStore(readWarnings).flatMap(({ texts }) => texts))]} />;
}
