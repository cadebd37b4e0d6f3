import type { BakeInfo } from "../api/generated";
import { usePortion } from "../ui/portion";
import { Pill, type Tone } from "../ui/status";
import { clock } from "../ui/time";
import { localize } from "../i18n/server";
import { t, translate } from "../i18n/words";

const RESULTS_MAX = 3;

/** In the order of the list, so that the good results of a shared file do not hide the others. */
const TONES: Record<string, Tone> = { worse: "failed", baking: "active", "not-judged": "idle", "no-harm-seen": "done" };

/** The results of one write's bake time. `owner` is the application that the row already names. */
export function BakeResults({ results, owner }: { results: BakeInfo[]; owner?: string }) {
  const rank = ({ result }: BakeInfo) => Object.keys(TONES).indexOf(result);
  const [shown, more] = usePortion(
    results.toSorted((a, b) => rank(a) - rank(b)),
    RESULTS_MAX,
  );
  const named = results.some(({ application }) => application !== owner);
  return (
    <>
      {shown.map(({ application, result, detail, until }) => (
        <div class="bake-result">
          <Pill
            tone={TONES[result] ?? "idle"}
            label={until ? t.bakingUntil(clock(new Date(until))) : translate(t.bakeResults, result)}
          />{" "}
          <small>{[named && application, localize(detail)].filter(Boolean).join(" · ")}</small>
        </div>
      ))}
      {more}
    </>
  );
}
