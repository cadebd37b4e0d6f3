import { readVersion } from "../api/files";
import { ONCE, useReading } from "../api/live";
import type { Check } from "../api/types";
import type { Draft } from "../components/drafts";
import { at } from "../components/here";
import { fromContentBody } from "../text/content";
import { Checkbox } from "../ui/fields";
import { ErrorNotice } from "../ui/shown";
import { Notice } from "../ui/status";
import { localize } from "../i18n/server";
import { t } from "../i18n/words";

interface Props {
  draft: Draft;
  missed: NonNullable<Check["missed"]>;
  /** The user's own drafts, which are never replaced. */
  own: Draft[];
  selected: Draft[];
  /** Absent if the release cannot take further files. */
  onSelect?: (drafts: Draft[]) => void;
}

/** Names the overlays and canary rules that a draft misses, and offers to add the overlays to its release. */
export function MissedVersions({ draft, missed, own, selected, onSelect }: Props) {
  const isIn = (drafts: Draft[], cluster: string) =>
    drafts.some(({ file }) => at.file(file) === at.file({ ...draft.file, cluster }));
  const offered = missed.filter(({ base64, cluster }) => base64 !== undefined && !isIn(own, cluster));
  const { value: copies, problem } = useReading(
    missed,
    (signal) =>
      Promise.all(
        offered.map(async ({ base64, cluster, release }): Promise<Draft> => {
          const file = { ...draft.file, cluster };
          return { file, content: fromContentBody({ base64 }), base: await readVersion(file, release, signal) };
        }),
      ),
    ONCE,
  );
  const included = offered.length > 0 && offered.every(({ cluster }) => isIn(selected, cluster));
  const rest = selected.filter((each) => !offered.some(({ cluster }) => isIn([each], cluster)));
  return (
    <>
      {missed
        .filter((each) => !(included && offered.includes(each)))
        .map(({ detail }) => (
          <Notice key={detail} tone="warning">
            {localize(detail)}
          </Notice>
        ))}
      {problem && <ErrorNotice problem={problem} />}
      {onSelect && copies && copies.length > 0 && (
        <Checkbox checked={included} onChange={() => onSelect(included ? rest : [...rest, ...copies])}>
          {t.includeOverlays(offered.map(({ cluster }) => cluster).join(", "))}
        </Checkbox>
      )}
    </>
  );
}
