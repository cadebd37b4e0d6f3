import { api } from "../api/http";
import { ONCE, useLive } from "../api/live";
import { checkAdministrator, currentUser } from "../api/rights";
import type { Change, Token } from "../api/types";
import { Checkbox, Field, toggleItem } from "../ui/fields";
import { splitList } from "../ui/form";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";

const SUGGESTIONS_MAX = 8;

interface Props {
  env: string;
  /** The names, separated with commas. */
  value: string;
  onChange: (value: string) => void;
}

/** Chooses the reviewers of a change request, and offers the environment's recent approvers. */
export function ReviewerFields({ env, value, onChange }: Props) {
  const recent = useLive<{ changes: Change[] }>(api`envs/${env}/changes`, { limit: 50 }, ONCE).value?.changes ?? [];
  const approvers = [...new Set(recent.flatMap((change) => change.approvers))].filter(
    (name) => name !== currentUser.value?.name,
  );
  const chosen = splitList(value);
  // Users of an identity provider are listed nowhere, so an unknown name is only a warning.
  const tokens =
    useLive<{ tokens: Token[] }>(checkAdministrator() ? undefined : api`tokens`, {}, ONCE).value?.tokens ?? [];
  const known = [...approvers, ...recent.map(({ author }) => author), ...tokens.map(({ name }) => name)];
  const unknown = chosen.filter((name) => !known.some((other) => other.toLowerCase() === name.toLowerCase()));
  return (
    <div class="stack tight">
      <Field
        label={t.reviewers}
        placeholder={t.otherReviewers}
        help={t.reviewersHelp}
        value={value}
        onInput={(event) => onChange(event.currentTarget.value)}
      />
      <div class="row">
        {approvers.length > 0 && <small>{t.recentApprovers}</small>}
        {approvers.slice(0, SUGGESTIONS_MAX).map((name) => (
          <Checkbox
            key={name}
            checked={chosen.includes(name)}
            onChange={() => onChange(toggleItem(chosen, name).join(", "))}
          >
            {name}
          </Checkbox>
        ))}
      </div>
      {unknown.length > 0 && <Notice tone="warning">{t.unknownReviewers(unknown.join(", "))}</Notice>}
    </div>
  );
}
