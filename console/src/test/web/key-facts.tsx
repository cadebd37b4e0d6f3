import { doesNotMatch, match } from "node:assert/strict";
import { test } from "node:test";
import { render } from "preact-render-to-string";
import { KeyEffects } from "../../main/web/pages/file/key-facts";
import type { KeyRow } from "../../main/web/pages/file/key-row";

test("a key does not claim that there are no instances while a canary rule may serve them", () => {
  const row = { id: "pool", key: "pool", shadowed: false } as KeyRow;
  const outcome = { instances: 0, applied: 0, keys: [] };
  const facts = { outcome, importers: 0, unread: new Set<string>(), canaries: [], lastChanges: new Map() };
  match(render(<KeyEffects row={row} facts={facts} />), /No instances/);
  const canaries = [{ name: "trial", keys: new Set(["log"]) }];
  doesNotMatch(render(<KeyEffects row={row} facts={{ ...facts, canaries }} />), /No instances/);
});
