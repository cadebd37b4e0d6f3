import { Count } from "../ui/status";
import { t } from "../i18n/words";
import { setQuery } from "./here";

/** The tabs of a page. The selected one is in the query, so a link restores it. */
export function Tabs({ tabs, chosen }: { tabs: { id: string; name: string; count?: number }[]; chosen: string }) {
  return (
    <nav class="tabs" aria-label={t.sections}>
      {tabs.map(({ id, name, count }, i) => (
        <button
          type="button"
          key={id}
          aria-current={id === chosen ? "page" : undefined}
          onClick={() => setQuery({ tab: i === 0 ? undefined : id, key: undefined }, "push")}
        >
          {name}
          <Count of={count} />
        </button>
      ))}
    </nav>
  );
}
