import { useState } from "preact/hooks";
import { t } from "../i18n/words";
import { Button } from "./button";

/** Returns the first rows of a long list, and a button for the next ones. Rendering 50,000 rows would freeze the tab. */
export function usePortion<Row>(all: Row[], size: number) {
  const [count, setCount] = useState(size);
  const left = all.length - count;
  const more = left > 0 && (
    <div class="pager">
      <Button label={t.showMore(left)} onClick={() => setCount(count + size)} />
    </div>
  );
  return [all.slice(0, count), more] as const;
}
