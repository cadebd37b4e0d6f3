import { deepEqual, ok } from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import { test } from "node:test";

const ROOT = "src/main/web";

/** A folder imports only from the folders before it. */
const LAYERS = "state i18n text api ui flags components editor release transfer pages frame".split(" ");

test("the folders have no import cycle", () => {
  const layerOf = (path: string) => LAYERS.indexOf(path.split(sep)[0]!);
  const files = readdirSync(ROOT, { recursive: true, encoding: "utf8" }).filter(
    (file) => file.includes(sep) && /\.tsx?$/.test(file),
  );
  const upwards = files.flatMap((file) =>
    [...readFileSync(join(ROOT, file), "utf8").matchAll(/(?:from |import\()"(\.[^"]*)"/g)]
      .map(([, target]) => join(dirname(file), target!))
      .filter((target) => layerOf(target) < 0 || layerOf(target) > layerOf(file))
      .map((target) => `${file} imports ${target}`),
  );
  ok(files.length > 0);
  deepEqual(upwards, []);
});
