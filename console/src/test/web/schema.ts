import { deepEqual } from "node:assert/strict";
import { test } from "node:test";

import { keysOf, parentsAt } from "../../main/web/text/schema";

test("the keys of a schema have their place, their range and their values", () => {
  const size = { type: "integer", minimum: 1, maximum: 64, default: 8, description: "connections" };
  const keys = keysOf({
    properties: { pool: { properties: { size, mode: { $ref: "#/$defs/mode" } } }, on: { type: "boolean" } },
    $defs: { mode: { enum: ["fair", "fast"] } },
  });

  deepEqual(keys, [
    { path: "pool", detail: "", about: "", values: [], holds: true },
    { path: "pool.size", detail: "integer 1 – 64 = 8", about: "connections", values: ["8"], holds: false },
    { path: "pool.mode", detail: "", about: "", values: ["fair", "fast"], holds: false },
    { path: "on", detail: "boolean", about: "", values: ["true", "false"], holds: false },
  ]);
});

test("the indents above a line say what it lies in", () => {
  const text = "http:\n  timeout: 3s\npool:   # of connections\n  size: 1\n  ";
  deepEqual(parentsAt(text, text.length), ["pool"]);
  deepEqual(parentsAt(text, text.indexOf("timeout") + 3), ["http"]);
  deepEqual(parentsAt(text, 2), []);
});
